// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/resourceheadline.h"

#include "gui/base/words.h"
#include "gui/inspector/replicationfacts.h"
#include "gui/replication/resync.h"

#include <QCoreApplication>

#include <cmath>

namespace Gui
{
namespace
{
struct HeadlineText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Resync)
};
constexpr double nearLimit = 0.1; // share of the configured rate

QString remainingSizeText(Core::Bytes left)
{
    return HeadlineText::tr("%1 left").arg(Core::sizeText(left));
}

QString rateLimit(const Core::ReplicationView &resource, const ClusterView &view, Core::Rate rate)
{
    const Core::DrbdResourceConfig *config = ReplicationFacts::configOf(resource, view);
    const std::optional<Core::Rate> limit = config ? Core::configuredRate(*config) : std::nullopt;
    if (!limit
        || std::abs(rate.bytesPerSecond - limit->bytesPerSecond)
            > limit->bytesPerSecond * nearLimit)
        return {};
    return HeadlineText::tr("at the configured rate of %1").arg(Core::rateText(*limit));
}

QString progressText(const Resync &resync)
{
    switch (resync.state) {
    case Resync::State::Paused:
        return HeadlineText::tr("Paused");
    case Resync::State::Stalled:
        return HeadlineText::tr("Stalled");
    case Resync::State::Running:
        break;
    }
    return resync.rate ? Core::rateText(*resync.rate) : QString();
}
} // namespace

ResourceHeadline makeResourceHeadline(const Core::ReplicationView &resource,
                                      const ClusterView &view, const ClusterSource &source)
{
    const QString remark = ReplicationFacts::remark(resource, view, source);
    const QString rangeOrCause = ReplicationFacts::timeLeftRangeText(resource, source);
    const QString end = ReplicationFacts::end(resource, source);
    if (const std::optional<Resync> resync = resyncOf(resource, source)) {
        QStringList notes{resyncEndText(*resync, source.now())};
        if (resync->state == Resync::State::Stalled)
            notes << end;
        else if (resync->state == Resync::State::Running && !resync->end.isValid())
            notes << HeadlineText::tr("Estimating time left…");
        notes << rangeOrCause << remark;
        if (resync->rate && remark.isEmpty())
            notes << rateLimit(resource, view, *resync->rate);
        return {Words::joined({remainingSizeText(resync->left), progressText(*resync)}),
                Words::joined(notes)};
    }
    const QString summary = Core::rendered(resource.summary);
    if (!resource.sync)
        return {.note = Words::joined({summary, remark})};
    return {remainingSizeText(resource.sync->left),
            Words::joined({summary, HeadlineText::tr("Time left: %1").arg(end), rangeOrCause})};
}
} // namespace Gui
