// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confcheck.h"

#include "core/base/whendone.h"
#include "core/clusterconf/corosynctext.h"
#include "core/clusterconf/edit.h"
#include "core/clusterconf/reader.h"

#include <QFuture>

namespace Gui
{
namespace
{
void validateCorosync(ConfVerdict &verdict, const ConfCheckRequest &question, quint32 highest)
{
    verdict.lint = Core::lintCorosync(question.file.text.toUtf8(), question.facts);
    const Core::CorosyncText conf(question.file.text);
    if (conf.fault())
        return;
    verdict.version = Core::corosyncVersion(conf);
    if (const auto raise = Core::corosyncVersionRaiseEdit(conf, highest))
        verdict.raise = *raise;
}

ConfVerdict lintVerdict(const ConfCheckRequest &question)
{
    ConfVerdict verdict;
    verdict.change = question.change;
    const quint32 highest = question.facts.highestKnown();
    if (question.corosync) {
        validateCorosync(verdict, question, highest);
        return verdict;
    }
    const Core::Document *running = question.running.get();
    Core::LintContext context = question.facts;
    context.running = running;
    const QByteArray bytes = question.file.bytes();
    const Core::Expected<Core::Document> document = running && running->bytes() == bytes
        ? Core::Expected<Core::Document>(*running)
        : Core::Document::fromBytes(bytes);
    verdict.lint
        = document ? Core::lint(*document, context) : Core::lint(document.error(), bytes.size());
    if (const auto span = question.file.firstUnencodableCharacter(question.file.text)) {
        verdict.lint.findings.prepend(
            {QStringLiteral("C01"),
             Core::Severity::Blocker,
             Core::Message::tr(
                 "This character cannot be encoded in ISO 8859-1, the encoding of this file"),
             {},
             span});
        return verdict; // the linted bytes have a substitute character there
    }
    if (!document)
        return verdict;
    verdict.document = std::make_shared<const Core::Document>(*document);
    verdict.version = Core::configVersionOf(*document);
    if (const auto raise = Core::versionRaiseEdit(*document, highest))
        verdict.raise = *raise;
    return verdict;
}
} // namespace

ConfVerdict validateConfiguration(const ConfCheckRequest &question)
{
    ConfVerdict verdict = lintVerdict(question);
    verdict.review
        = Core::reviewDraft(question.file, Core::ConfText::fromBytes(question.opened),
                            question.corosync ? Core::ConfSyntax::Corosync : Core::ConfSyntax::Cman,
                            question.facts, verdict.lint.findings);
    return verdict;
}

ConfCheck::ConfCheck(QObject *parent) : QObject(parent)
{
    m_worker.setMaxThreadCount(1);
}

void ConfCheck::validateText(ConfCheckRequest question)
{
    if (m_busy)
        m_next = std::move(question);
    else
        start(question);
}

void ConfCheck::start(const ConfCheckRequest &question)
{
    m_busy = true;
    const auto pendingVerdict
        = QtFuture::makeReadyFuture(question).then(&m_worker, validateConfiguration);
    Core::whenDone(pendingVerdict, this, [this](const ConfVerdict &verdict) {
        m_busy = false;
        if (const std::optional<ConfCheckRequest> next = std::exchange(m_next, std::nullopt))
            start(*next);
        emit validationFinished(verdict);
    });
}
} // namespace Gui
