// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QWidget>

class QPlainTextEdit;
class QToolButton;

namespace Gui
{
class Theme;

// The last recorded configuration of a lost node, folded under a link. Hidden if there is none.
class NodeRecordView : public QWidget
{
    Q_OBJECT
public:
    explicit NodeRecordView(const Theme &theme, QWidget *parent = nullptr);

    // Reads in another thread. An empty `node` hides the view.
    void load(const QString &cluster, const Core::NodeName &node);

private:
    void refreshTitle();

    QToolButton *m_link;
    QPlainTextEdit *m_text;
    QString m_cluster;
    Core::NodeName m_node;
    QString m_day;
};
} // namespace Gui
