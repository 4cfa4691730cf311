// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/check.h"

#include "core/config/profilefile.h"
#include "core/ctl/checkreport.h"
#include "core/ctl/onecluster.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QFileInfo>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr std::chrono::seconds longestCheck{600};

struct CheckRequest {
    QString cluster;
    bool checkmk = false;
    QString only; // empty: every item
    std::chrono::seconds timeout = toObserve;
};

Expected<CheckRequest> checkRequestOf(const QStringList &arguments)
{
    const auto wrong = [](const Message &why) { return failure(ErrorKind::ParseFailed, why); };
    QCommandLineParser parser;
    const QCommandLineOption checkmk(u"checkmk"_s);
    const QCommandLineOption only(u"only"_s, {}, u"ITEM"_s);
    const QCommandLineOption timeout(u"timeout"_s, {}, u"SECONDS"_s,
                                     QString::number(toObserve.count()));
    parser.addOptions({checkmk, only, timeout});
    if (!parser.parse(QStringList{u"check"_s} + arguments))
        return wrong(Message::tr("invalid option: %1", {parser.errorText()}));
    const QStringList names = parser.positionalArguments();
    if (names.size() > 1)
        return wrong(Message::tr("expected one CLUSTER, got %1", {names[1]}));
    const CheckRequest request{.cluster = names.value(0),
                               .checkmk = parser.isSet(checkmk),
                               .only = parser.value(only),
                               .timeout = std::chrono::seconds(parser.value(timeout).toInt())};
    if (request.cluster.isEmpty())
        return wrong(Message::tr("missing CLUSTER"));
    if (parser.isSet(only) && !checkKeys().contains(request.only))
        return wrong(Message::tr("--only takes one of: %1", {checkKeys().join(u", "_s)}));
    if (request.timeout.count() < 1 || request.timeout > longestCheck)
        return wrong(
            Message::tr("--timeout takes 1 to %1 seconds", {qint64(longestCheck.count())}));
    return request;
}

Expected<LoadedProfile> profileToCheck(const QString &cluster)
{
    const QString file = profileFileOf(cluster);
    if (!QFileInfo(file).isFile())
        return failure(ErrorKind::Storage, Message::tr("no cluster named %1", {cluster}));
    return loadProfile(file);
}

QList<CheckItem> pollForCheck(const ClusterProfile &profile, const CheckRequest &request)
{
    const bool needsFencePaths = request.only.isEmpty() || request.only == u"failover";
    OneCluster cluster(profile, request.timeout, needsFencePaths);
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [] { QCoreApplication::exit(); });
    QCoreApplication::exec();
    const SnapshotStore &store = cluster.session().store();
    QList<CheckItem> items = checkItems(*store.current(), healthOf(*store.current(), store.ages()));
    if (!request.only.isEmpty())
        items.removeIf([&request](const CheckItem &item) { return item.key != request.only; });
    return items;
}
} // namespace

// Monitoring systems read only standard output, so errors go there too.
int runCheck(const QStringList &arguments)
{
    const Expected<CheckRequest> request = checkRequestOf(arguments);
    if (!request) {
        say(nagiosUnknown(rendered(request.error().what)));
        return int(CheckState::Unknown);
    }
    const Expected<LoadedProfile> loaded = profileToCheck(request->cluster);
    if (!loaded) {
        const QString reason = rendered(loaded.error().what);
        say(request->checkmk ? checkmkUnknown(request->cluster, reason) : nagiosUnknown(reason));
        return request->checkmk ? Done : int(CheckState::Unknown);
    }
    const QList<CheckItem> items = pollForCheck(loaded->profile, *request);
    if (request->checkmk) {
        say(checkmkText(loaded->profile.name, items));
        return Done; // Checkmk discards the output of a cached check that fails
    }
    say(nagiosText(items));
    return int(worstCheckState(items));
}
} // namespace Ctl
