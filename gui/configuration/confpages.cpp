// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confpages.h"

#include "core/action/configuration/activationrequest.h"
#include "core/base/whendone.h"
#include "core/clusterconf/confreader.h"
#include "core/store/confhistory.h"
#include "gui/actions/journaltext.h"
#include "gui/base/languagechange.h"
#include "gui/configuration/confcomparepage.h"
#include "gui/configuration/confhistorypage.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confpasswords.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Gui
{
namespace
{
const QString edited = u"edited"_s;
const QString committed = u"committed"_s;

QString storedVersionId(qint64 id)
{
    return u'@' + QString::number(id);
}

std::function<QFuture<Core::Expected<QByteArray>>()> constantTextLoader(const QByteArray &text)
{
    return [text] { return QtFuture::makeReadyFuture(Core::Expected<QByteArray>(text)); };
}
} // namespace

ConfPages::ConfPages(const Theme &theme, ClusterSource &source, ConfPanel &panel)
    : QObject(&panel), m_source(source), m_panel(panel), m_compare(new ConfComparePage(theme)),
      m_history(new ConfHistoryPage(theme))
{
    panel.addPage(m_compare, [] { return tr("Compare"); });
    panel.addPage(m_history, [] { return tr("History"); });
    connectParts();
    m_compare->compare(committed, edited);
    readHistory();
}

void ConfPages::connectParts()
{
    connect(&m_panel, &ConfPanel::textChanged, m_compare, &ConfComparePage::refresh);
    connect(&m_panel, &ConfPanel::fileRead, this, [this] {
        refreshSides();
        refreshConcurrent();
    });
    connect(&m_panel, &ConfPanel::concurrentChangeFound, this, &ConfPages::refreshConcurrent);
    connect(&m_panel, &ConfPanel::diffRequested, this, [this] {
        m_compare->compare(committed, edited);
        showCompare();
        m_panel.focusPage();
    });
    whenLanguageChanges(m_compare, [this] { refreshSides(); });
    connect(m_history, &ConfHistoryPage::compareRequested, this,
            [this](qint64 before, qint64 after) {
                m_compare->compare(storedVersionId(before),
                                   after < 0 ? edited : storedVersionId(after));
                showCompare();
            });
    connect(m_history, &ConfHistoryPage::rollBackRequested, this, &ConfPages::rollBack);
    const Core::ConfReader *reader = m_source.confReader();
    if (reader && reader->history)
        connect(reader->history, &Core::ConfHistory::changed, this, &ConfPages::readHistory);
}

void ConfPages::showCompare()
{
    m_panel.showPage(ConfPage::Compare);
}

void ConfPages::showHistory()
{
    m_panel.showPage(ConfPage::History);
}

void ConfPages::readHistory()
{
    const Core::ConfReader *reader = m_source.confReader();
    m_history->setRollBackAllowed(reader && reader->history,
                                  tr("A recording has no configuration history."));
    if (!reader || !reader->history)
        return;
    Core::whenDone(reader->history->versions(), this,
                   [this](const Core::Expected<Core::ConfVersions> &versions) {
                       m_history->show(versions);
                       refreshSides();
                   });
}

// ---- comparison sides

// The files of the other nodes, which are read on demand.
QList<ConfSide> ConfPages::otherNodesSides() const
{
    QList<ConfSide> sides;
    const Core::ConfReader *reader = m_source.confReader();
    for (const Core::Machine &machine : m_source.snapshot()->machines) {
        if (!reader || machine.kind != Core::MachineKind::Node
            || machine.name == m_panel.files().node)
            continue;
        const auto text = [reader, node = machine.name] {
            return reader->read(node).then(
                [](const Core::Expected<Core::ConfFiles> &files) -> Core::Expected<QByteArray> {
                    if (!files)
                        return tl::unexpected(files.error());
                    return files->local.value_or(files->opened());
                });
        };
        sides << ConfSide{machine.name.text() + u":local"_s,
                          tr("read by the daemon on %1").arg(machine.name.text()), text};
    }
    return sides;
}

void ConfPages::refreshSides()
{
    QList<ConfSide> sides{
        {edited, tr("the draft"),
         [this] { return QtFuture::makeReadyFuture(Core::Expected<QByteArray>(m_panel.text())); }}};
    const Core::ConfFiles &files = m_panel.files();
    const QString node = files.node.text();
    if (files.committed)
        sides << ConfSide{committed, tr("committed on %1").arg(node),
                          constantTextLoader(*files.committed)};
    if (files.pending)
        sides << ConfSide{u"pending"_s, tr("pending on %1").arg(node),
                          constantTextLoader(*files.pending)};
    if (files.local)
        sides << ConfSide{u"local"_s, tr("read by the daemon on %1").arg(node),
                          constantTextLoader(*files.local)};
    sides << otherNodesSides();
    const Core::ConfReader *reader = m_source.confReader();
    for (const Core::ConfVersion &version : m_history->versions()) {
        if (version.kept)
            sides << ConfSide{
                storedVersionId(version.id),
                tr("version %1, first seen %2")
                    .arg(versionText(version), JournalText::when(version.firstSeen())),
                [reader, id = version.id] { return reader->history->text(id); }, true};
    }
    m_compare->setSides(sides);
}

void ConfPages::refreshConcurrent()
{
    std::optional<std::array<QByteArray, 3>> texts;
    if (const auto &theirs = m_panel.theirs())
        texts = {m_panel.files().opened(), m_panel.text(), theirs->opened()};
    m_compare->setConcurrent(texts);
}

// ---- rollback

QByteArrayList ConfPages::currentTexts() const
{
    const Core::ConfReader *reader = m_source.confReader();
    QByteArrayList texts = reader && reader->current ? reader->current() : QByteArrayList();
    for (const auto &file :
         {m_panel.files().committed, m_panel.files().local, m_panel.files().pending}) {
        if (file)
            texts << *file;
    }
    return texts;
}

quint32 ConfPages::highestNumber() const
{
    return std::max(Core::highestNumber(m_history->versions()),
                    Core::highestVersionKnown(*m_source.snapshot()));
}

void ConfPages::rollBack(qint64 id)
{
    const Core::ConfReader *reader = m_source.confReader();
    const Core::ConfVersion *version = m_history->versionOf(id);
    if (!reader || !reader->history || !version)
        return;
    Core::whenDone(reader->history->text(id), this,
                   [this, version = *version](const Core::Expected<QByteArray> &text) {
                       loadVersion(version, text);
                   });
}

void ConfPages::loadVersion(const Core::ConfVersion &version,
                            const Core::Expected<QByteArray> &text,
                            const QHash<Core::SecretPlace, QString> &enteredSecrets)
{
    const Core::Expected<Core::Rollback> rollbackResult
        = text.and_then([&](const QByteArray &masked) {
              return Core::buildRollback(masked, currentTexts(), highestNumber(), enteredSecrets);
          });
    if (!rollbackResult) {
        m_history->show(tl::unexpected(rollbackResult.error()));
    } else if (rollbackResult->missing.isEmpty()) {
        m_panel.setText(rollbackResult->text);
        m_panel.showPage(ConfPage::Text);
    } else {
        auto *dialog = new ConfPasswords(versionText(version), rollbackResult->missing, m_history);
        connect(dialog, &QDialog::accepted, this, [this, dialog, version, text] {
            loadVersion(version, text, dialog->enteredPasswords());
        });
        dialog->open();
    }
}
} // namespace Gui
