// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/secrets.h"

#include "core/base/answer.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QThread>
#include <QTimer>

#include <qt6keychain/keychain.h>

namespace Core
{
namespace
{
const QString service = QStringLiteral("binome");

Error noKeychain(const QString &detail)
{
    return {
        ErrorKind::Storage,
        Message::tr("No keychain is available on this system. Passwords are requested each time."),
        detail};
}

Error errorOf(const QKeychain::Job &job)
{
    const QKeychain::Error error = job.error();
    if (error == QKeychain::AccessDeniedByUser || error == QKeychain::AccessDenied)
        return {ErrorKind::Refused, Message::tr("Access to the keychain was denied."),
                job.errorString()};
    if (error == QKeychain::NoBackendAvailable || error == QKeychain::NotImplemented)
        return noKeychain(job.errorString());
    return {ErrorKind::Storage, Message::tr("The keychain returned an error."), job.errorString()};
}

// Linux desktop keychains need the session bus. Without it, the library would start a bus or wait
// for one.
bool canHaveKeychain()
{
    if (qEnvironmentVariableIsSet("DBUS_SESSION_BUS_ADDRESS"))
        return true;
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    return !runtime.isEmpty() && QFileInfo::exists(runtime + QStringLiteral("/bus"));
}

// All jobs run in one thread, because the library queues them in an object bound to the thread that
// first used it. The thread is never joined: if it hangs on the bus, it ends with the process.
QObject *startKeychainThread()
{
    auto *thread = new QThread;
    auto *inside = new QObject;
    thread->setObjectName(QStringLiteral("keychain"));
    inside->moveToThread(thread);
    thread->start();
    return inside;
}

void postToKeychain(std::function<void()> work)
{
    static QObject *const inside = startKeychainThread();
    QMetaObject::invokeMethod(inside, std::move(work), Qt::QueuedConnection);
}
} // namespace

template <typename T, typename Job>
QFuture<Expected<T>> KeychainStore::run(const SecretKey &key, std::function<void(Job &)> prepare,
                                        std::function<Expected<T>(const Job &)> result)
{
    // Set by the keychain thread or by the timeout, whichever comes first.
    const auto once = std::make_shared<Answer<T>>();
    QFuture<Expected<T>> future = once->future();
    if (!canHaveKeychain()) {
        once->setAnswer(tl::unexpected(noKeychain(QStringLiteral("no session bus"))));
        return future;
    }
    QTimer::singleShot(m_keychainTimeout, QCoreApplication::instance(), [once] {
        once->setAnswer(
            failure(ErrorKind::Timeout, Message::tr("The keychain is not responding.")));
    });
    postToKeychain([once, name = key.text(), prepare, result] {
        auto *job = new Job(service); // deletes itself when it ends, however late
        job->setKey(name);
        job->setInsecureFallback(false);
        prepare(*job);
        QObject::connect(job, &QKeychain::Job::finished, job, [once, job, result] {
            const QKeychain::Error error = job->error(); // a missing entry is not an error
            const bool done = error == QKeychain::NoError || error == QKeychain::EntryNotFound;
            once->setAnswer(done ? result(*job) : tl::unexpected(errorOf(*job)));
        });
        job->start();
    });
    return future;
}

KeychainStore::KeychainStore(std::chrono::milliseconds keychainTimeout)
    : m_keychainTimeout(keychainTimeout)
{
}

QFuture<Expected<std::optional<QString>>> KeychainStore::read(const SecretKey &key)
{
    using Job = QKeychain::ReadPasswordJob;
    using Secret = std::optional<QString>;
    return run<Secret, Job>(
        key, [](Job &) {},
        [](const Job &done) {
            return done.error() == QKeychain::EntryNotFound ? Secret() : Secret(done.textData());
        });
}

QFuture<Expected<void>> KeychainStore::write(const SecretKey &key, const QString &secret)
{
    using Job = QKeychain::WritePasswordJob;
    return run<void, Job>(
        key, [secret](Job &job) { job.setTextData(secret); },
        [](const Job &) { return Expected<void>(); });
}

QFuture<Expected<void>> KeychainStore::remove(const SecretKey &key)
{
    using Job = QKeychain::DeletePasswordJob;
    return run<void, Job>(
        key, [](Job &) {}, [](const Job &) { return Expected<void>(); });
}
} // namespace Core
