// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/help/programlogview.h"

#include "core/base/wholefile.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/machines/logbuffer.h"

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
// In "2013-10-22T02:58:00.000Z warning binome.ssh ...", the second word is the level.
bool isWarningOrWorse(const QByteArray &line)
{
    const QByteArray kind = line.mid(line.indexOf(' ') + 1, 8);
    return kind == "warning " || kind == "critical" || kind.startsWith("fatal ");
}
} // namespace

ProgramLogView::ProgramLogView(const Theme &theme, Lines lines, QWidget *parent)
    : QDialog(parent), m_lines(std::move(lines)), m_filterField(new QLineEdit),
      m_warningsOnly(withText(new QCheckBox, [] { return tr("Only warnings and errors"); })),
      m_text(makeOutputTextEdit(theme)), m_statusLabel(textLabel())
{
    resize(960, 560);
    QHBoxLayout *row = hbox({{m_filterField, 1}, m_warningsOnly});
    setLayout(vbox({row, {m_text, 1}, m_statusLabel}, 8, {16, 16, 16, 16}));
    const auto add = [this, row](auto onClicked, const std::function<QString()> &text) {
        QToolButton *button = withText(linkButton(nullptr, Qt::StrongFocus), text);
        connect(button, &QToolButton::clicked, this, onClicked);
        row->addWidget(button);
        return button;
    };
    add(&ProgramLogView::read, [] { return tr("Reload"); });
    QToolButton *copy = add(
        [this] {
            if (m_text->textCursor().hasSelection())
                m_text->copy();
            else
                QGuiApplication::clipboard()->setText(shownText());
        },
        [] { return tr("Copy"); });
    add(&ProgramLogView::chooseFile, [] { return tr("Save…"); });
    m_filterField->setClearButtonEnabled(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    connect(m_filterField, &QLineEdit::textChanged, this, &ProgramLogView::refill);
    connect(m_warningsOnly, &QCheckBox::toggled, this, &ProgramLogView::refill);
    read();
    whenLanguageChanges(this, [this, copy] {
        setWindowTitle(tr("Program log"));
        m_filterField->setPlaceholderText(tr("Filter by text"));
        m_filterField->setAccessibleName(m_filterField->placeholderText());
        copy->setToolTip(tr("Applies to the selection, or to all displayed lines"));
        m_text->setAccessibleName(windowTitle());
        m_statusLabel->setText(m_sentence());
    });
}

void ProgramLogView::read()
{
    m_loadedLines = m_lines();
    refill();
}

void ProgramLogView::refill()
{
    QStringList shown;
    for (const QByteArray &line : std::as_const(m_loadedLines)) {
        const QString text = QString::fromUtf8(line);
        if (lineMatchesSearch(text, m_filterField->text())
            && (!m_warningsOnly->isChecked() || isWarningOrWorse(line)))
            shown << text;
    }
    m_text->setPlainText(shown.join(u'\n'));
    m_text->verticalScrollBar()->setValue(m_text->verticalScrollBar()->maximum());
    showStatus([this, count = shown.size()] {
        return tr("%1 of %n line(s) logged since startup. At most 2,000 are kept, and passwords "
                  "are removed.",
                  nullptr, int(m_loadedLines.size()))
            .arg(locale().toString(count));
    });
}

QString ProgramLogView::shownText() const
{
    return m_text->toPlainText();
}

void ProgramLogView::chooseFile()
{
    auto *dialog = new QFileDialog(this, tr("Save the program log"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("log"));
    dialog->selectFile(QStringLiteral("binome.log"));
    connect(dialog, &QFileDialog::fileSelected, this, &ProgramLogView::save);
    dialog->open();
}

void ProgramLogView::save(const QString &path)
{
    const auto written = Core::writeAtomically(path, shownText().toUtf8() + '\n');
    showStatus([written, path] {
        return written ? tr("Saved as %1.").arg(path)
                       : Core::rendered(written.error().what) + u' ' + written.error().detail;
    });
}

void ProgramLogView::showStatus(std::function<QString()> sentence)
{
    m_sentence = std::move(sentence);
    m_statusLabel->setText(m_sentence());
}
} // namespace Gui
