// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/bundle.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QListWidget;
class QPlainTextEdit;
class QPushButton;

namespace Core
{
class MachineTools;
}

namespace Gui
{
class Theme;

// Shows every file of the diagnostic bundle, and saves exactly those files.
class BundleDialog : public QDialog
{
    Q_OBJECT
public:
    // The theme and `machineTools` must outlive the dialog.
    BundleDialog(const Theme &theme, Core::MachineTools &machineTools, QString cluster,
                 QWidget *parent = nullptr);

private:
    void retranslate();
    void gather();
    void showContent(const Core::BundleContent &content);
    void showNotes();
    void showSelectedFile();
    void chooseFile();
    void saveTo(const QString &file);

    Core::MachineTools &m_machineTools;
    const QString m_cluster;
    Core::BundleContent m_content; // empty while it is being gathered
    int m_request = 0; // the result of an earlier request is dropped
    QCheckBox *m_anonymize;
    QLabel *m_notes;
    QListWidget *m_files;
    QPlainTextEdit *m_preview;
    QLabel *m_status;
    QPushButton *m_close;
    QPushButton *m_save;
};
} // namespace Gui
