// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/watch.h"

#include "core/base/endsignals.h"
#include "core/base/freedmemory.h"
#include "core/ctl/console.h"
#include "core/ctl/language.h"
#include "core/watch/heartbeat.h"
#include "core/watch/watcher.h"

#include <QCoreApplication>

#include <sys/resource.h>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

// Each cluster needs about 20 descriptors, and the usual soft limit is 1024.
void raiseOpenFileLimit()
{
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return;
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
}

int runWatcher(const Watch::WatchConfig &config)
{
    raiseOpenFileLimit();
    Watch::Watcher watcher(config);
    releaseFreedMemoryPeriodically(&watcher);
    // One line each, so that text from a node cannot forge a log entry.
    QObject::connect(&watcher, &Watch::Watcher::notice,
                     [](const Message &text) { printErrorLine(rendered(text).simplified()); });
    onEndSignal([] { QCoreApplication::exit(Done); });
    if (const Expected<void> started = watcher.start(); !started)
        return ended(NotWell, started.error().what);
    return QCoreApplication::exec();
}

int sendTestMessages(const Watch::WatchConfig &config, const QString &only)
{
    const std::atomic_bool cancelled = false;
    int tested = 0;
    int status = Done;
    const auto test = [&](const QString &name, const auto &send) {
        if (!only.isEmpty() && name != only)
            return;
        ++tested;
        const Watch::SendResult sent = send();
        printMessage(
            sent ? Message::tr("%1: test sent", {name})
                 : Message::tr("%1: test failed: %2", {name, MessageList{sent.error().what}}));
        if (!sent)
            status = NotWell;
    };
    const Watch::Alert alert = Watch::testAlert(QDateTime::currentDateTimeUtc());
    for (const Watch::NamedTarget &namedTarget : config.targets)
        test(namedTarget.name, [&] {
            return namedTarget.target->send(alert, {namedTarget.timeout, cancelled});
        });
    if (const std::optional<Watch::HeartbeatConfig> &heartbeat = config.heartbeat)
        test(u"heartbeat"_s, [server = heartbeat->server, &cancelled] {
            return Watch::httpGet(server, {Watch::Heartbeat::timeout, cancelled});
        });
    if (tested > 0)
        return status;
    return wrongUsage(only.isEmpty() ? Message::tr("the configuration has no target")
                                     : Message::tr("no target named %1", {only}),
                      "watch");
}
} // namespace

int runWatch(const CommandLine &line)
{
    const QStringList &operands = line.operands();
    const bool test = line.has(testOption);
    const bool validate = line.has(validateOption);
    if (operands.isEmpty() || operands.size() > (test ? 2 : 1) || (test && validate))
        return wrongUsage(Message::tr("expected a FILE, and at most one of --validate and --test"),
                          "watch");
    const Expected<Watch::WatchConfig> config = Watch::loadWatchConfig(operands.first());
    if (!config) {
        const Error &error = config.error();
        return ended(BadInput,
                     error.kind == ErrorKind::Storage
                         ? error.what
                         : Message::tr("%1: %2", {operands.first(), MessageList{error.what}}));
    }
    if (!config->language.isEmpty())
        setLanguage(config->language);
    for (const Message &warning : config->warnings)
        printErrorLine(Message::tr("%1: %2", {operands.first(), MessageList{warning}}));
    if (validate && !config->warnings.isEmpty())
        return BadInput;
    if (validate) {
        printMessage(Message::tr("The configuration is valid."));
        return Done;
    }
    return test ? sendTestMessages(*config, operands.value(1)) : runWatcher(*config);
}
} // namespace Ctl
