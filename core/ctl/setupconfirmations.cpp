// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/setupconfirmations.h"

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

QString missingConfirmationsText(const QList<StageStatus> &stages, const SetupState &state,
                                 const QStringList &given)
{
    QString rows;
    // Once there is one --confirm, the fence tests need theirs too.
    bool isYesEnough = given.isEmpty();
    for (const StageStatus &status : stages) {
        if (!status.stage->confirmations || status.report.state == StageState::Done
            || status.report.state == StageState::Skipped)
            continue;
        const StageConfirmations needed = status.stage->confirmations(state);
        QString options;
        for (const QString &text : needed.texts) {
            if (!given.contains(text))
                options += u" --confirm "_s + QString::fromUtf8(quoted(text));
        }
        if (options.isEmpty())
            continue;
        isYesEnough = isYesEnough && needed.areFenceTests;
        rows += u"  "_s + QString::fromLatin1(status.stage->id).leftJustified(15) + options + u'\n';
    }
    if (isYesEnough || rows.isEmpty())
        return {};
    return rendered(Message::tr("This run stops at the first plan that lacks its confirmation. To "
                                "finish in one run, add:"))
        + u'\n' + rows;
}
} // namespace Ctl
