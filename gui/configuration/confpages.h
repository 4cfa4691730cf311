// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/rollback.h"
#include "core/model/facts/confversion.h"
#include "gui/base/clustersource.h"
#include "gui/base/theme.h"

namespace Gui
{
class ConfComparePage;
class ConfHistoryPage;
class ConfPanel;
struct ConfSide;

// Adds the Compare and History pages beside the cluster.conf editor, and handles the navigation
// between them. Owned by its panel. Main thread.
class ConfPages : public QObject
{
    Q_OBJECT
public:
    // The source must outlive the panel.
    ConfPages(const Theme &theme, ClusterSource &source, ConfPanel &panel);

    ConfComparePage &compare() { return *m_compare; }
    ConfHistoryPage &history() { return *m_history; }
    void showCompare();
    void showHistory();
    void readHistory();
    // Loads an earlier version into the editor with the next version number. Asks for the passwords
    // that can no longer be recovered.
    void rollBack(qint64 id);

private:
    void connectParts();
    void refreshSides();
    void refreshConcurrent();
    QList<ConfSide> otherNodesSides() const;
    // Loads the version into the editor, or asks for the missing passwords.
    void loadVersion(const Core::ConfVersion &version, const Core::Expected<QByteArray> &kept,
                     const QHash<Core::SecretPlace, QString> &enteredSecrets = {});
    QByteArrayList currentTexts() const;
    quint32 highestNumber() const;

    ClusterSource &m_source;
    ConfPanel &m_panel;
    ConfComparePage *const m_compare;
    ConfHistoryPage *const m_history;
};
} // namespace Gui
