// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/setupreport.h"

#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/output/statusjson.h"

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr std::array stageStateWords{"unknown", "waiting", "skipped", "blocked", "ready", "done"};

void writeStage(JsonWriter &json, const StageStatus &status)
{
    json.object({{"id", status.stage->id},
                 {"title", rendered(status.stage->title)},
                 {"state", stateKeyword(stageStateWords, status.report.state)},
                 {"summary", rendered(status.report.summary)},
                 {"failingSince", status.failingSince},
                 {"findings", listOf(status.report.findings, writeFinding)}});
}
} // namespace

QString setupText(const QList<StageStatus> &stages)
{
    QString text;
    QList<Finding> shown; // every stage reports the same unreachable node
    for (const StageStatus &status : stages) {
        text += u"%1  %2  %3\n"_s.arg(
            QString::fromLatin1(status.stage->id).leftJustified(14),
            stateKeyword(stageStateWords, status.report.state).leftJustified(7),
            rendered(status.report.summary));
        if (status.failingSince)
            text += u"  "_s + rendered(Message::tr("Failing since %1", {*status.failingSince}))
                + u'\n';
        for (const Finding &finding : status.report.findings) {
            if (!shown.contains(finding))
                text += u"  %1  %2\n"_s.arg(rendered(message(word(finding.severity))),
                                            rendered(finding.text));
            shown << finding;
        }
    }
    return text;
}

QByteArray setupDocument(const QString &cluster, const QList<StageStatus> &stages)
{
    JsonWriter json;
    json.object(
        {{"format", "setup"}, {"cluster", cluster}, {"stages", listOf(stages, writeStage)}});
    return json.document();
}
} // namespace Ctl
