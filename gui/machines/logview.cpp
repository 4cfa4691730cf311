// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/machines/logview.h"

#include "core/base/wholefile.h"
#include "core/diagnostics/filenames.h"
#include "gui/base/languagechange.h"
#include "gui/base/switcher.h"
#include "gui/base/widgets.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QToolButton>

namespace Gui
{
namespace
{
QString logDisplayName(Core::NodeLog log)
{
    switch (log) {
    case Core::NodeLog::Cluster:
        return LogView::tr("Cluster");
    case Core::NodeLog::System:
        return LogView::tr("System");
    case Core::NodeLog::Kernel:
        return LogView::tr("Kernel");
    }
    return {};
}

QString fileName(Core::NodeLog log, const Core::NodeName &machine)
{
    static const char *const names[] = {"cluster", "system", "kernel"};
    return Core::safeFileName(machine.text()) + u'-' + QString::fromLatin1(names[int(log)])
        + QStringLiteral(".log");
}
} // namespace

LogView::LogView(const Theme &theme, Core::MachineTools &machineTools, Core::NodeName machine,
                 QList<Core::NodeLog> logs, QWidget *parent)
    : QDialog(parent), m_machineTools(machineTools), m_machine(std::move(machine)),
      m_logs(std::move(logs)), m_log(m_logs.first()),
      m_switcher(new Switcher(int(m_logs.size()), this)), m_searchField(new QLineEdit(this)),
      m_matchingOnly(new QCheckBox(this)), m_pause(linkButton(this, Qt::StrongFocus)),
      m_copy(linkButton(this, Qt::StrongFocus)), m_save(linkButton(this, Qt::StrongFocus)),
      m_again(linkButton(this, Qt::StrongFocus)), m_text(makeOutputTextEdit(theme, this)),
      m_statusLabel(textLabel())
{
    resize(960, 560);
    m_text->setUndoRedoEnabled(false);
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_text->setMaximumBlockCount(int(LogBuffer::mostLines));
    setLayout(vbox({hbox({m_switcher, {m_searchField, 1}, m_matchingOnly, m_pause, m_copy, m_save}),
                    {m_text, 1},
                    hbox({{m_statusLabel, 1}, m_again}, -1)},
                   8, {16, 16, 16, 16}));
    connectParts();
    whenLanguageChanges(this, [this] { retranslate(); });
}

LogView::~LogView() = default;

void LogView::connectParts()
{
    m_searchField->setClearButtonEnabled(true);
    m_pause->setCheckable(true);
    connect(m_switcher, &Switcher::chosen, this, [this](int choice) { follow(m_logs[choice]); });
    connect(m_searchField, &QLineEdit::returnPressed, this, &LogView::findNext);
    connect(m_searchField, &QLineEdit::textChanged, this, [this] {
        m_notFound = false;
        if (m_matchingOnly->isChecked())
            refill();
        refreshText();
    });
    connect(m_matchingOnly, &QCheckBox::toggled, this, &LogView::refill);
    connect(m_pause, &QToolButton::toggled, this, [this](bool paused) {
        if (!paused)
            refill();
        retranslate();
    });
    connect(m_copy, &QToolButton::clicked, this, &LogView::copy);
    connect(m_save, &QToolButton::clicked, this, &LogView::chooseFile);
    connect(m_again, &QToolButton::clicked, this, [this] { follow(m_log); });
}

void LogView::retranslate()
{
    setWindowTitle(Core::rendered(Core::logTitle(m_log, m_machine)));
    QStringList words;
    for (const Core::NodeLog log : m_logs)
        words << logDisplayName(log);
    m_switcher->setTexts(words);
    m_searchField->setPlaceholderText(tr("Find in the log"));
    m_searchField->setAccessibleName(m_searchField->placeholderText());
    m_matchingOnly->setText(tr("Matching lines only"));
    m_pause->setText(m_pause->isChecked() ? tr("Resume") : tr("Pause"));
    m_copy->setText(tr("Copy"));
    m_copy->setToolTip(tr("Applies to the selection, or to all displayed lines"));
    m_save->setText(tr("Save…"));
    m_again->setText(tr("Follow again"));
    m_text->setAccessibleName(windowTitle());
    refreshText();
}

void LogView::follow(Core::NodeLog log)
{
    m_follower.reset(); // one process at a time on that machine
    m_log = log;
    m_switcher->choose(int(m_logs.indexOf(log)));
    m_buffer.clear();
    m_text->clear();
    m_ended.reset();
    m_leftOut = 0;
    m_pause->setChecked(false);
    m_follower = m_machineTools.follow(m_machine, log);
    connect(m_follower.get(), &Core::LogFollower::arrived, this, &LogView::onLinesReceived);
    connect(m_follower.get(), &Core::LogFollower::bytesDropped, this, [this](qint64 bytes) {
        m_leftOut += bytes;
        refreshText();
    });
    connect(m_follower.get(), &Core::LogFollower::ended, this, [this](const Core::Error &why) {
        m_ended = why;
        refreshText();
    });
    retranslate();
}

void LogView::onLinesReceived(const QStringList &lines)
{
    m_buffer.add(lines);
    if (!m_pause->isChecked())
        showLines(lines);
    refreshText();
}

// Does not scroll to the end if the user has scrolled up.
void LogView::showLines(const QStringList &lines)
{
    QStringList shown;
    for (const QString &line : lines) {
        if (!m_matchingOnly->isChecked() || lineMatchesSearch(line, m_searchField->text()))
            shown << line;
    }
    if (!shown.isEmpty())
        m_text->appendPlainText(shown.join(u'\n'));
    if (m_text->document()->characterCount() > 2 * LogBuffer::maxLogCharacters)
        refill(); // few but long lines: apply the buffer's limit
}

void LogView::refill()
{
    const QStringList lines
        = m_buffer.lines(m_matchingOnly->isChecked() ? m_searchField->text() : QString());
    m_text->setPlainText(lines.join(u'\n'));
    m_text->verticalScrollBar()->setValue(m_text->verticalScrollBar()->maximum());
    refreshText();
}

void LogView::findNext()
{
    const QString words = m_searchField->text();
    m_notFound = !words.isEmpty() && !m_text->find(words);
    if (m_notFound) { // wrap around
        const QTextCursor before = m_text->textCursor();
        m_text->moveCursor(QTextCursor::Start);
        m_notFound = !m_text->find(words);
        if (m_notFound)
            m_text->setTextCursor(before);
    }
    refreshText();
}

QString LogView::shownText() const
{
    return m_text->toPlainText();
}

void LogView::copy()
{
    if (m_text->textCursor().hasSelection())
        m_text->copy();
    else
        QGuiApplication::clipboard()->setText(shownText());
}

void LogView::chooseFile()
{
    auto *dialog = new QFileDialog(this, tr("Save the log"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters({tr("Text files (*.log *.txt)"), tr("All files (*)")});
    dialog->setDefaultSuffix(QStringLiteral("log"));
    dialog->selectFile(fileName(m_log, m_machine));
    connect(dialog, &QFileDialog::fileSelected, this, &LogView::save);
    dialog->open();
}

void LogView::save(const QString &file)
{
    m_notSaved.reset();
    if (const auto written = Core::writeAtomically(file, shownText().toUtf8() + '\n'); !written)
        m_notSaved = written.error();
    refreshText();
}

QString LogView::state() const
{
    if (m_notSaved)
        return Core::rendered(m_notSaved->what) + u'\n' + m_notSaved->detail;
    if (m_ended)
        return Core::rendered(m_ended->what)
            + (m_ended->detail.isEmpty() ? QString() : u'\n' + m_ended->detail);
    if (m_notFound)
        return tr("Not found.");
    if (m_pause->isChecked())
        return tr("Paused. New lines are kept and appear when you resume.");
    return tr("New lines appear as they are written. Passwords are removed.");
}

void LogView::refreshText()
{
    QStringList statusParts{state(), tr("%n line(s)", nullptr, int(m_buffer.size()))};
    if (m_buffer.droppedLineCount() > 0)
        statusParts << tr("%n older line(s) dropped", nullptr, int(m_buffer.droppedLineCount()));
    if (m_leftOut > 0)
        statusParts << tr("%1 skipped because the log grew too fast")
                           .arg(Core::sizeText(Core::Bytes{m_leftOut}));
    m_statusLabel->setText(statusParts.join(QStringLiteral(" · ")));
    const bool bad = m_ended || m_notSaved;
    setStyleName(*m_statusLabel, bad ? QStringLiteral("errorText") : QStringLiteral("muted"));
    m_again->setVisible(m_ended.has_value());
}
} // namespace Gui
