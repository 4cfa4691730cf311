// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/bmcreader.h"

#include <QFuture>
#include <QSet>

#include <functional>

namespace Core
{
// One command that reads: network function, command, data; the answer begins with its completion
// code.
using BmcQuery = std::function<QFuture<Expected<QByteArray>>(quint8, quint8, const QByteArray &)>;

// Reads sensors and event log over IPMI. At most 512 records, and of the log 4000 entries of which
// the newest 1000 are kept: a BMC that counts in circles comes to an end.
class IpmiReader final : public BmcReader
{
public:
    explicit IpmiReader(BmcQuery query);
    void start() override;

private:
    using Handler = void (IpmiReader::*)(const QByteArray &answer);
    void ask(quint8 function, quint8 command, const QByteArray &data, Handler handler);
    void reserve();
    void onReserved(const QByteArray &answer);
    void askPart();
    void onPart(const QByteArray &answer);
    void takeRecord();
    void nextRecord();
    void askReading();
    void onReading(const QByteArray &answer);
    void askLog();
    void onLog(const QByteArray &answer);
    void askEntry();
    void onEntry(const QByteArray &answer);
    void stop(const Error &error);
    void finish();

    const BmcQuery m_query;
    BmcReport m_report;
    quint16 m_reservation = 0;
    int m_reservations = 0;
    quint16 m_record = 0; // the one that is read
    quint16 m_next = 0;
    QByteArray m_parts; // of it
    QSet<quint16> m_seen;
    qsizetype m_sensor = 0; // the one whose reading is asked for
    int m_entries = 0;
    QSet<quint16> m_seenEntries;
    bool m_something = false;
};
} // namespace Core
