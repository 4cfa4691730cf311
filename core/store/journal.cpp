// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/journal.h"

#include "core/base/log.h"

#include <algorithm>
#include <utility>

namespace Core
{
Journal::Journal(const QString &path, QObject *parent, JournalBusyTimeouts busyTimeouts)
    : QObject(parent), m_busyTimeouts(busyTimeouts), m_file(path)
{
    m_file.setBusyTimeout(busyTimeouts.otherwise);
}

Journal::~Journal()
{
    m_thread.end([this] { m_file.close(); });
}

// Every call retries, and the watcher reads the file every few seconds.
void Journal::logFailureOnce(const Error &error)
{
    const QString text = logText(error.what);
    if (std::exchange(m_loggedFailure, text) != text)
        qCWarning(lcStore) << text << error.detail;
}

Expected<void> Journal::ensureFileOpen()
{
    if (m_file.isOpen())
        return {};
    const Expected<void> done = m_file.open();
    if (!done)
        logFailureOnce(done.error());
    if (const QString renamedPath = m_file.damagedFilePath(); !renamedPath.isEmpty()) {
        m_unreportedDamage = renamedPath;
        m_obsoleteIds += std::exchange(m_issuedIds, {});
        m_reader = {};
        m_read = 0;
        emit quarantined(renamedPath);
    }
    return done;
}

Expected<qint64> Journal::begin(const QByteArray &line)
{
    if (const Expected<void> done = ensureFileOpen(); !done)
        return tl::unexpected(done.error());
    if (const QString renamedPath = std::exchange(m_unreportedDamage, {}); !renamedPath.isEmpty())
        return failure(ErrorKind::Storage,
                       Message::tr("The audit log was damaged. It was renamed to %1 and a new one "
                                   "was started. Nothing was sent",
                                   {renamedPath}));
    const Expected<qint64> id = append(line);
    if (id)
        m_issuedIds << *id;
    return id;
}

Expected<qint64> Journal::append(const QByteArray &line, qint64 of)
{
    if (const Expected<void> done = ensureFileOpen(); !done)
        return tl::unexpected(done.error());
    if (m_obsoleteIds.contains(of))
        return failure(ErrorKind::Storage,
                       Message::tr("The audit log was damaged during this action"));
    const Expected<qint64> id = m_file.append(line);
    if (id) {
        m_loggedFailure.clear();
        emit written(of == 0 ? *id : of);
    } else {
        logFailureOnce(id.error());
        m_file.close();
    }
    return id;
}

// Lines never change, so only new ones are read, including those of other programs. The window
// queries after each line, and the next step of an action waits behind that query.
Expected<QList<JournalEntry>> Journal::read()
{
    const auto take = [this](qint64 number, const QByteArray &line) {
        m_reader.take(number, line);
        m_read = number;
    };
    return ensureFileOpen().and_then([&] { return m_file.read(take, m_read); }).map([this] {
        m_loggedFailure.clear();
        return m_reader.entries();
    });
}

QFuture<Expected<void>> Journal::open()
{
    return m_thread.run([this] { return ensureFileOpen(); });
}

QFuture<Expected<qint64>> Journal::recordIntent(const JournalEntry &entry)
{
    return m_thread.run([this, line = intentLine(entry)] {
        m_file.setBusyTimeout(m_busyTimeouts.beforeAction);
        const Expected<qint64> id = begin(line);
        m_file.setBusyTimeout(m_busyTimeouts.otherwise);
        return id;
    });
}

QFuture<Expected<void>> Journal::write(qint64 of, const QByteArray &line)
{
    return m_thread.run([this, of, line] { return append(line, of).map([](qint64) {}); });
}

QFuture<Expected<void>> Journal::add(qint64 id, const JournalLine &line)
{
    return write(id, eventLine(id, line));
}

QFuture<Expected<void>> Journal::recordFinalOutcome(qint64 id, const Outcome &outcome,
                                                    const QDateTime &at, bool foundAtStart)
{
    return write(id, outcomeJsonLine(id, outcome, at, foundAtStart));
}

QFuture<Expected<QList<JournalEntry>>> Journal::entries(int limit)
{
    return m_thread.run([this, limit] {
        return read().map([limit](QList<JournalEntry> all) {
            all = all.mid(std::max<qsizetype>(0, all.size() - limit));
            std::reverse(all.begin(), all.end());
            return all;
        });
    });
}

QFuture<Expected<QList<JournalEntry>>> Journal::unfinished(const QString &cluster)
{
    return m_thread.run([this, cluster] {
        return read().map([&cluster](QList<JournalEntry> all) {
            all.removeIf([&](const JournalEntry &entry) {
                return entry.outcome || entry.cluster != cluster;
            });
            return all;
        });
    });
}

QFuture<Expected<JournalCheck>> Journal::check()
{
    return m_thread.run(
        [this] { return ensureFileOpen().and_then([this] { return m_file.check(); }); });
}
} // namespace Core
