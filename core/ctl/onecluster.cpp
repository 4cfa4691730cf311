// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/onecluster.h"

#include "core/config/profilefile.h"
#include "core/ctl/commandtable.h"
#include "core/model/facts/guests.h"
#include "core/transport/certificatefingerprint.h"

#include <QFileInfo>

#include <algorithm>

namespace Ctl
{
using namespace Core;

namespace
{
using namespace std::chrono_literals;

constexpr auto lookEvery = 50ms;
// The probes that settle a doubt run at least every 10 s. Other doubts can last indefinitely.
constexpr auto doubtSettlesWithin = 20s;
} // namespace

void declineQuestions(Session &session, const QStringList &hostKeys)
{
    QObject::connect(&session, &Session::hostKeyAsked, &session,
                     [&session, hostKeys](const HostKeyQuestion &asked) {
                         session.answerHostKey(asked.id, acceptsHostKey(asked, hostKeys));
                     });
    QObject::connect(
        &session, &Session::secretAsked, &session, [&session](const SecretQuestion &asked) {
            const char *words = asked.kind == SecretKind::BmcPassword
                ? QT_TRANSLATE_NOOP("Core",
                                    "%1: the BMC password is not in the keychain; enter it in the "
                                    "graphical interface")
                : QT_TRANSLATE_NOOP("Core",
                                    "%1: a password is required; use a key or an agent, or save "
                                    "the password in the graphical interface");
            complain(message(words, {asked.machine.text()}));
            session.answerSecret(asked.id, std::nullopt, false);
        });
}

bool acceptsHostKey(const HostKeyQuestion &question, const QStringList &fingerprints)
{
    if (fingerprints.contains(question.sha256))
        return true;
    if (isAboutCertificate(question)) {
        complain(Message::tr(
            "%1: unknown BMC certificate %2; compare it with the BMC's own, then "
            "run: binomectl bmc CLUSTER %1 trust %3",
            {question.machine.text(), hexFingerprint(question.sha256), question.sha256}));
        return false;
    }
    complain(Message::tr("%1: unknown host key %2; compare it with the machine's own, then pass it "
                         "to binomectl trust or to --host-key",
                         {question.machine.text(), question.sha256}));
    return false;
}

ClusterProfile withoutBmcs(ClusterProfile profile)
{
    for (ProfileMachine &machine : profile.machines)
        machine.bmc.clear();
    return profile;
}

QString profileFileOf(const QString &cluster)
{
    const QString named = profilePath(cluster);
    return QFileInfo(named).isFile() ? named : cluster;
}

std::variant<ClusterProfile, int> profileOf(const QString &cluster, const char *commandName)
{
    const QString file = profileFileOf(cluster);
    if (!QFileInfo(file).isFile())
        return wrongUsage(Message::tr("no cluster named %1", {cluster}), commandName);
    const Expected<LoadedProfile> loaded = loadProfile(file);
    if (loaded) {
        if (loaded->trouble)
            complain(loaded->trouble->what);
        return loaded->profile;
    }
    complain(file + QStringLiteral(": ") + rendered(loaded.error().what));
    return int(BadInput);
}

OneCluster::OneCluster(const ClusterProfile &profile, std::chrono::seconds longestWait,
                       bool fencePaths, const QStringList &hostKeys)
    : m_session(profile), m_longestWait(longestWait), m_fencePaths(fencePaths)
{
    declineQuestions(m_session, hostKeys);
    connect(&m_session, &Session::historyFailed, this,
            [](const Error &error) { complain(error.what); });
    connect(&m_timer, &QTimer::timeout, this, &OneCluster::look);
    m_session.open();
    m_clock.start();
    m_timer.start(lookEvery);
}

bool OneCluster::complete()
{
    if (!m_session.settled() || m_session.isConnectingWatcher())
        return false;
    if (!m_fencePaths)
        return true;
    if (!std::exchange(m_trying, true))
        m_session.tryFencePaths();
    return m_session.fencePathsTried();
}

bool OneCluster::awaitsDoubt()
{
    if (std::ranges::none_of(guestsOf(*m_session.store().current()), &GuestView::mayRunTwice))
        return false;
    if (!m_inDoubt.isValid())
        m_inDoubt.start();
    return std::chrono::milliseconds(m_inDoubt.elapsed()) < doubtSettlesWithin;
}

void OneCluster::look()
{
    if ((!complete() || awaitsDoubt())
        && std::chrono::milliseconds(m_clock.elapsed()) < m_longestWait)
        return;
    m_timer.stop();
    emit ready();
}
} // namespace Ctl
