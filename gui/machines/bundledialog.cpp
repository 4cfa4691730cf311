// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/machines/bundledialog.h"

#include "core/base/whendone.h"
#include "core/diagnostics/filenames.h"
#include "core/diagnostics/machinetools.h"
#include "gui/base/languagechange.h"
#include "gui/base/openbox.h"
#include "gui/base/widgets.h"

#include <QCheckBox>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>

namespace Gui
{
BundleDialog::BundleDialog(const Theme &theme, Core::MachineTools &machineTools, QString cluster,
                           QWidget *parent)
    : QDialog(parent), m_machineTools(machineTools), m_cluster(std::move(cluster)),
      m_anonymize(new QCheckBox(this)), m_notes(textLabel()), m_files(new QListWidget(this)),
      m_preview(makeOutputTextEdit(theme, this)), m_status(textLabel()),
      m_close(new QPushButton(this)), m_save(new QPushButton(this))
{
    resize(1040, 660);
    setLayout(vbox({m_anonymize,
                    m_notes,
                    {hbox({{m_files, 1}, {m_preview, 2}}), 1},
                    hbox({{m_status, 1}, m_close, m_save})},
                   8, {16, 16, 16, 16}));
    m_anonymize->setChecked(true);
    m_notes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_save->setDefault(true);
    connect(m_anonymize, &QCheckBox::toggled, this, &BundleDialog::gather);
    connect(m_files, &QListWidget::currentRowChanged, this, &BundleDialog::showSelectedFile);
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, &BundleDialog::chooseFile);
    whenLanguageChanges(this, [this] { retranslate(); });
    gather();
}

void BundleDialog::retranslate()
{
    setWindowTitle(tr("Diagnostic bundle"));
    m_anonymize->setText(tr("&Anonymize names, addresses, logins and serial numbers"));
    m_files->setAccessibleName(tr("Files in the bundle"));
    m_preview->setAccessibleName(tr("Content of the selected file"));
    m_close->setText(tr("Close"));
    m_save->setText(tr("&Save…"));
    showNotes();
    showSelectedFile();
}

void BundleDialog::gather()
{
    showContent({});
    const Core::BundleKind kind
        = m_anonymize->isChecked() ? Core::BundleKind::Anonymized : Core::BundleKind::Complete;
    Core::whenDone(m_machineTools.gatherBundle(kind), this,
                   [this, request = ++m_request](const Core::BundleContent &content) {
                       if (request == m_request)
                           showContent(content);
                   });
}

void BundleDialog::showContent(const Core::BundleContent &content)
{
    m_files->clear();
    m_content = content;
    for (const Core::ArchiveFile &file : content.files)
        m_files->addItem(file.name.section(u'/', 1));
    m_files->setCurrentRow(0);
    m_save->setEnabled(!content.files.isEmpty());
    showNotes();
}

void BundleDialog::showNotes()
{
    QStringList notes;
    for (const Core::Message &note : std::as_const(m_content.notes))
        notes << Core::rendered(note);
    m_notes->setText(m_content.files.isEmpty() ? tr("Preparing the bundle…") : notes.join(u'\n'));
    m_status->setText(Core::rendered(Core::bundleIsNotSentNote()));
}

void BundleDialog::showSelectedFile()
{
    const Core::ArchiveFile file = m_content.files.value(m_files->currentRow());
    if (file.name.endsWith(u".binrec"))
        m_preview->setPlainText(
            tr("This binary file contains the outputs of the evidence folder, and the name, "
               "address and connection state of each machine."));
    else
        m_preview->setPlainText(QString::fromUtf8(file.bytes));
}

void BundleDialog::chooseFile()
{
    const QString stem
        = m_anonymize->isChecked() ? QStringLiteral("anonymized") : Core::safeFileName(m_cluster);
    connect(openSaveFileDialog(tr("Save the diagnostic bundle"),
                               stem + QStringLiteral("-bundle.zip"), {tr("ZIP archives (*.zip)")},
                               this),
            &QFileDialog::fileSelected, this, &BundleDialog::saveTo);
}

void BundleDialog::saveTo(const QString &file)
{
    Core::whenDone(
        Core::saveBundle(m_content, file), this, [this, file](const Core::Expected<void> &done) {
            if (done)
                m_status->setText(tr("Saved in %1.").arg(file));
            else
                openMessageBox(QMessageBox::Warning, windowTitle(),
                               Core::rendered(done.error().what), done.error().detail, this);
        });
}
} // namespace Gui
