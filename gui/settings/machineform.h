// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace Gui
{
// The connection settings of the first node: its address, its login and optional SSH settings.
class MachineForm : public QWidget
{
    Q_OBJECT
public:
    explicit MachineForm(QWidget *parent = nullptr);
    Core::ProfileMachine machine() const;
    void setAddress(const QString &written); // may include the login and the port
    bool isComplete() const; // whether an address and a user were entered
    void expectBareServer(); // a new server rarely needs legacy algorithms, so they are hidden
    void offerLegacyAlgorithms(bool offered);
    void askForAnotherAddress(); // keeps the login

signals:
    void changed();

private:
    void retranslate();
    void chooseKey();
    void splitAddress(); // splits "root@node1:2222" into its fields

    QLineEdit *m_address;
    QSpinBox *m_port;
    QLineEdit *m_user;
    QLineEdit *m_key;
    QLineEdit *m_jump;
    QCheckBox *m_sudo;
    QCheckBox *m_legacy;
    QLabel *m_addressLabel;
    QLabel *m_legacyNote;
    bool m_isBareServer = false;
};
} // namespace Gui
