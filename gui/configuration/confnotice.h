// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QPushButton;

namespace Gui
{
class ActionNotice;
class ConfActivation;
class OpenedConf;
class Theme;

// Shows the most serious obstacle to activating the draft, and offers a way to resolve it.
class ConfNotice : public QWidget
{
    Q_OBJECT
public:
    ConfNotice(const Theme &theme, const OpenedConf &conf, ConfActivation &activation,
               QWidget *parent);
    void refresh();

signals:
    // Requests that the draft be replaced with the concurrently changed file.
    void concurrentVersionRequested();

private:
    const OpenedConf &m_conf;
    const ConfActivation &m_activation;
    ActionNotice *m_notice;
    QPushButton *m_takeTheirs;
    QPushButton *m_rescue;
};
} // namespace Gui
