// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/watchconfig.h"

#include "core/base/nearmiss.h"
#include "core/config/bmcpasswordfile.h"
#include "core/config/jsonfile.h"
#include "core/config/safefile.h"
#include "core/watch/targetconfig.h"

#include <QDir>
#include <QUrl>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr qsizetype maxWatchedClusters = 200;
constexpr qsizetype maxAlertTargets = 50;

using SectionReader = void (*)(ConfigSection &, WatchConfig &);

void addCluster(ConfigSection &section, WatchConfig &config)
{
    const QString file = section.path(u"profile"_s);
    if (file.isEmpty())
        return section.fail(u"profile"_s, Message::tr("“%1” is missing or empty."));
    const Expected<CheckedProfile> checked = readSmallFile(file).and_then(checkProfile);
    const auto inFile = [&file](const Message &text) {
        return Message::tr("%1: %2", {file, MessageList{text}});
    };
    if (!checked)
        return section.reject(u"profile"_s, inFile(checked.error().what));
    for (const Message &warning : checked->warnings)
        config.warnings << inFile(warning);
    const ClusterProfile &profile = checked->profile;
    WatchedClusterConfig cluster{.profile = profile,
                                 .hostKeys = section.texts(u"hostKeys"_s),
                                 .password = section.secret(u"passwordFile"_s)};
    if (const QString passwordFile = section.path(u"bmcPasswordFile"_s); !passwordFile.isEmpty()) {
        const auto passwords = readNodePasswords(passwordFile, profile);
        if (passwords)
            cluster.bmcPasswords = *passwords;
        else
            section.reject(u"bmcPasswordFile"_s, passwords.error().what);
    }
    cluster.profile.role = UserRole::Viewer;
    cluster.profile.watcher.clear(); // a profile copied from a console names this machine
    if (const QString identity = section.path(u"identityFile"_s); !identity.isEmpty()) {
        for (ProfileMachine &machine : cluster.profile.machines)
            machine.identityFile = identity;
    }
    for (const WatchedClusterConfig &other : std::as_const(config.clusters)) {
        if (other.profile.name == profile.name)
            section.reject(u"profile"_s,
                           Message::tr("The name %1 is already in use.", {profile.name}));
    }
    config.clusters << cluster;
}

void addTarget(ConfigSection &section, WatchConfig &config)
{
    const NamedTarget target = readTarget(section);
    if (std::ranges::count(config.targets, target.name, &NamedTarget::name) > 0)
        section.reject(u"name"_s, Message::tr("The name %1 is already in use.", {target.name}));
    config.targets << target;
}

void setHeartbeat(ConfigSection &section, WatchConfig &config)
{
    HeartbeatConfig heartbeat{readHttpServer(section)};
    heartbeat.interval = std::chrono::seconds(
        section.integer(u"intervalSeconds"_s, int(heartbeat.interval.count()), 1, 86400));
    config.heartbeat = heartbeat;
}

// An explicit "metrics" object enables only what it names.
void setMetrics(ConfigSection &section, WatchConfig &config)
{
    config.metrics = {.address = {}, .file = section.text(u"file"_s, {})};
    if (!config.metrics.file.isEmpty() && QDir::isRelativePath(config.metrics.file))
        section.reject(u"file"_s, Message::tr("An absolute path is required."));
    if (!section.has(u"listen"_s))
        return;
    const QUrl listen(u"//"_s + section.requiredText(u"listen"_s), QUrl::StrictMode);
    if (!config.metrics.address.setAddress(listen.host()) || listen.port() < 0
        || !listen.path().isEmpty())
        section.reject(u"listen"_s,
                       Message::tr("An IP address and a port are required, as in 127.0.0.1:9834."));
    config.metrics.port = quint16(listen.port());
}

// A mere warning would let the watcher bypass the jump host.
Expected<void> checkNoJumpHostKey(const QJsonObject &object, const QString &place)
{
    for (const QString &key : object.keys()) {
        if (resemblesJumpHost(key))
            return failure(ErrorKind::ParseFailed,
                           Message::tr("Unknown key “%1”. Write “jumpHost” in the machines of the "
                                       "profile, or remove this key to connect directly.",
                                       {place + key.left(80)}),
                           {}, {.key = place + key});
    }
    return {};
}

// Reads the nested objects of the configuration, and keeps the first error.
class NestedSections
{
public:
    NestedSections(WatchConfig &config, const ConfigFolders &folders, const JsonFile &file)
        : m_config(config), m_folders(folders), m_file(file)
    {
    }

    void readObject(const QJsonValue &value, const QString &key, SectionReader read)
    {
        if (!m_result || value.isUndefined())
            return;
        if (!value.isObject()) {
            m_result = failure(ErrorKind::ParseFailed,
                               Message::tr("“%1” must be an object.", {key}), {}, {.key = key});
            return;
        }
        ConfigSection section(value.toObject(), key + u'.', m_folders);
        read(section, m_config);
        finish(section);
    }
    void finish(const ConfigSection &section)
    {
        m_result = section.finish();
        for (const Error &warning : section.unknownKeyWarnings())
            m_config.warnings << m_file.withKeyPosition(warning).what;
    }
    void readList(const QJsonArray &items, const QString &key, SectionReader read)
    {
        for (qsizetype i = 0; i < items.size(); ++i)
            readObject(items.at(i), u"%1[%2]"_s.arg(key).arg(i), read);
    }
    const Expected<void> &result() const { return m_result; }

private:
    WatchConfig &m_config;
    const ConfigFolders &m_folders;
    const JsonFile &m_file;
    Expected<void> m_result;
};
} // namespace

Expected<WatchConfig> parseWatchConfig(const QByteArray &json, const ConfigFolders &folders)
{
    const Expected<JsonFile> file = JsonFile::parse(json);
    if (!file)
        return tl::unexpected(file.error());
    ConfigSection section(file->root(), {}, folders);
    for (const QString &key : {u"heartbeat"_s, u"metrics"_s, u"$schema"_s})
        section.allow(key);
    WatchConfig config;
    config.warnings = file->warnings();
    const QStringList languages{u"en"_s, u"fr"_s};
    config.language = languages.value(section.word(u"language"_s, languages, -1));
    const QJsonArray clusters = section.requiredArray(u"clusters"_s);
    const QJsonArray targets
        = section.has(u"targets"_s) ? section.requiredArray(u"targets"_s) : QJsonArray();
    if (clusters.isEmpty() || clusters.size() > maxWatchedClusters)
        section.reject(
            u"clusters"_s,
            Message::tr("The list takes %1 to %2 items.", {qint64(1), qint64(maxWatchedClusters)}));
    if (targets.size() > maxAlertTargets)
        section.reject(
            u"targets"_s,
            Message::tr("The list takes %1 to %2 items.", {qint64(0), qint64(maxAlertTargets)}));
    Expected<void> jumpHosts = checkNoJumpHostKey(file->root(), {});
    for (qsizetype i = 0; jumpHosts && i < clusters.size(); ++i)
        jumpHosts = checkNoJumpHostKey(clusters.at(i).toObject(), u"clusters[%1]."_s.arg(i));
    if (!jumpHosts)
        return tl::unexpected(file->withKeyPosition(jumpHosts.error()));
    NestedSections nested(config, folders, *file);
    nested.finish(section);
    nested.readList(clusters, u"clusters"_s, addCluster);
    nested.readList(targets, u"targets"_s, addTarget);
    nested.readObject(file->root()[u"heartbeat"], u"heartbeat"_s, setHeartbeat);
    nested.readObject(file->root()[u"metrics"], u"metrics"_s, setMetrics);
    if (!nested.result())
        return tl::unexpected(file->withKeyPosition(nested.result().error()));
    return config;
}

Expected<WatchConfig> loadWatchConfig(const QString &file)
{
    const ConfigFolders folders{.configuration = QFileInfo(file).absolutePath(),
                                .credentials = qEnvironmentVariable("CREDENTIALS_DIRECTORY")};
    return readSmallFile(file).and_then(
        [&folders](const QByteArray &json) { return parseWatchConfig(json, folders); });
}
} // namespace Watch
