// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/onecluster.h"

#include "core/action/safety/verbcommand.h"
#include "core/config/bmcpasswordfile.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/storedincidents.h"
#include "core/model/facts/guests.h"
#include "core/transport/certificatefingerprint.h"

#include <QDeadlineTimer>
#include <QFileInfo>

#include <algorithm>

namespace Ctl
{
using namespace Core;

namespace
{
using namespace std::chrono_literals;

constexpr auto readyCheckInterval = 50ms;
// The probes that resolve an uncertain state run at least every 10 s. The wait is limited, because
// other uncertainties can last indefinitely.
constexpr auto uncertainStateTimeout = 20s;

struct BmcPasswordFile {
    std::optional<QString> path;
    QMap<NodeName, QString> passwords;
    QString readFor; // a profile; `jobs resume` loads it twice, but a pipe can be read only once
};

BmcPasswordFile &bmcPasswordFile()
{
    static BmcPasswordFile file;
    return file;
}
} // namespace

void reportDeclinedSecret(const SecretQuestion &question)
{
    const char *messageSource = question.kind == SecretKind::BmcPassword
        ? QT_TRANSLATE_NOOP("Core",
                            "%1: the BMC password is missing or was refused; pass "
                            "--bmc-password-file, or save it in the graphical interface")
        : QT_TRANSLATE_NOOP("Core",
                            "%1: a password is required; use a key or an agent, or save "
                            "the password in the graphical interface");
    printErrorLine(message(messageSource, {question.machine.text()}));
}

void declineSessionPrompts(Session &session, const QStringList &hostKeys)
{
    QObject::connect(&session, &Session::hostKeyAsked, &session,
                     [&session, hostKeys](const HostKeyQuestion &pendingQuestion) {
                         session.answerHostKey(
                             pendingQuestion.id,
                             acceptsHostKey(pendingQuestion, hostKeys, session.profile().name));
                     });
    QObject::connect(&session, &Session::secretAsked, &session,
                     [&session](const SecretQuestion &pendingQuestion) {
                         reportDeclinedSecret(pendingQuestion);
                         session.answerSecret(pendingQuestion.id, std::nullopt, false);
                     });
}

bool acceptsHostKey(const HostKeyQuestion &question, const QStringList &fingerprints,
                    const QString &cluster)
{
    if (fingerprints.contains(question.sha256))
        return true;
    if (isCertificatePrompt(question)) {
        const Message text = Message::tr(
            "%1: unknown BMC certificate %2; compare it with the BMC's own, then "
            "run: binomectl bmc CLUSTER trust %1 %3",
            {question.machine.text(), hexFingerprint(question.sha256), question.sha256});
        printErrorLine(withClusterName(rendered(text), cluster));
        return false;
    }
    printErrorLine(
        Message::tr("%1: unknown host key %2; compare it with the machine's own, then pass it "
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

void setBmcPasswordFile(const std::optional<QString> &path)
{
    bmcPasswordFile() = {path, {}, {}};
}

QMap<NodeName, QString> givenBmcPasswords()
{
    return bmcPasswordFile().passwords;
}

Expected<LoadedProfile> loadCluster(const QString &cluster)
{
    const QString file = profileFileOf(cluster);
    if (!QFileInfo(file).isFile()) {
        QStringList saved;
        for (const QString &path : profileFiles())
            saved << QFileInfo(path).completeBaseName();
        return failure(
            ErrorKind::Storage,
            withSuggestion(Message::tr("no cluster named %1", {cluster}), cluster, saved));
    }
    const auto inFile = [&file](const Message &text) {
        return Message::tr("%1: %2", {file, MessageList{text}});
    };
    Expected<LoadedProfile> loaded = loadProfile(file);
    if (!loaded)
        return failure(ErrorKind::ParseFailed, inFile(loaded.error().what));
    for (const Message &warning : std::as_const(loaded->warnings))
        printErrorLine(inFile(warning));
    if (const std::optional<Error> trouble = loaded->trouble)
        printErrorLine(trouble->what);
    if (const std::optional<QString> path = bmcPasswordFile().path;
        path && bmcPasswordFile().readFor != file) {
        const Expected<QMap<NodeName, QString>> passwords
            = readNodePasswords(*path, loaded->profile);
        if (!passwords)
            return failure(ErrorKind::ParseFailed, passwords.error().what);
        bmcPasswordFile().passwords = *passwords;
        bmcPasswordFile().readFor = file;
    }
    return loaded;
}

std::variant<ClusterProfile, int> loadProfileOrExitCode(const QString &cluster,
                                                        const char *commandName)
{
    const Expected<LoadedProfile> loaded = loadCluster(cluster);
    if (loaded)
        return loaded->profile;
    const Error &error = loaded.error();
    return error.kind == ErrorKind::Storage ? wrongUsage(error.what, commandName)
                                            : ended(BadInput, error.what);
}

OneCluster::OneCluster(const ClusterProfile &profile, std::chrono::seconds longestWait,
                       bool fencePaths, const QStringList &hostKeys)
    : m_session(profile), m_longestWait(longestWait), m_fencePaths(fencePaths)
{
    declineSessionPrompts(m_session, hostKeys);
    connect(&m_session, &Session::historyFailed, this,
            [](const Error &error) { printErrorLine(error.what); });
    connect(&m_timer, &QTimer::timeout, this, &OneCluster::checkIfReady);
    m_session.useBmcPasswords(givenBmcPasswords());
    m_session.open();
    m_clock.start();
    m_timer.start(readyCheckInterval);
}

bool OneCluster::tryCompletePoll()
{
    if (!m_session.settled() || m_session.isConnectingWatcher())
        return false;
    if (!m_fencePaths)
        return true;
    if (!std::exchange(m_testingFencePaths, true))
        m_session.testFencePathsNow();
    return m_session.wereFencePathsTested();
}

void OneCluster::testFencePaths(std::chrono::milliseconds limit, const std::function<void()> &done)
{
    const QDeadlineTimer replies(limit);
    const QDeadlineTimer publication(limit + 2 * readyCheckInterval);
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this, timer, replies, publication, done] {
        if (!m_session.wereFencePathsTested() && !replies.hasExpired())
            return;
        // A late result could change the plan, which would then be refused.
        m_session.postponeFencePaths();
        if (!m_session.settled() && !publication.hasExpired())
            return;
        timer->stop();
        done();
    });
    m_session.testFencePathsNow();
    timer->start(readyCheckInterval);
}

bool OneCluster::isWaitingForGuestState()
{
    if (std::ranges::none_of(guestsOf(*m_session.store().current()), &GuestView::mayRunTwice))
        return false;
    if (!m_uncertainSince.isValid())
        m_uncertainSince.start();
    return std::chrono::milliseconds(m_uncertainSince.elapsed()) < uncertainStateTimeout;
}

void OneCluster::printConnectionErrors()
{
    const SnapshotPtr snapshot = m_session.store().current();
    for (const Machine &machine : snapshot->machines) {
        const std::optional<Error> &error = machine.contact.error;
        if (error && error->kind != ErrorKind::Cancelled) // a declined prompt is already reported
            printErrorLine(Message::tr("%1: %2", {machine.name.text(), MessageList{error->what}}));
    }
}

void OneCluster::checkIfReady()
{
    if ((!tryCompletePoll() || isWaitingForGuestState())
        && std::chrono::milliseconds(m_clock.elapsed()) < m_longestWait)
        return;
    m_timer.stop();
    loadAcceptedSettings(m_session);
    if (m_printsConnectionErrors)
        printConnectionErrors();
    emit ready();
}
} // namespace Ctl
