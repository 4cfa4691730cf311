// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"

#include <QFuture>
#include <QObject>
#include <QPointer>

namespace Gui
{
// The plans that enable or block the buttons and shortcuts of the selection. Each is made once per
// snapshot. While the monitor assesses a new snapshot, the same verbs are planned for it on another
// thread, so that the plans are ready with its view. Main thread.
class ButtonPlans : public QObject
{
public:
    // Forgets the verbs and their plans if an argument has changed. `source` may be null.
    void follow(ClusterSource *source, const Subject &selected);

    // The plan is always that of the view's snapshot: one that is not ready is made now.
    ActionOffer offerOf(const Core::Verb &verb, const ClusterView &view);
    // Returns nullopt if the verb does not apply.
    std::optional<ActionOffer> offerOf(Core::VerbKind kind, const Subject &subject,
                                       const ClusterView &view);

private:
    struct Ahead {
        Core::SnapshotPtr snapshot;
        QFuture<ActionOffer> offers; // one result per verb
    };

    void planAhead(const Core::SnapshotPtr &snapshot);
    void advanceTo(const Core::SnapshotPtr &snapshot);
    void dropOldestAhead(qsizetype count);

    QPointer<ClusterSource> m_source;
    Subject m_selected;
    QList<Core::Verb> m_verbs; // all that were asked for
    Core::SnapshotPtr m_snapshot;
    QList<ActionOffer> m_offers; // on m_snapshot
    QList<Ahead> m_ahead; // oldest first
};
} // namespace Gui
