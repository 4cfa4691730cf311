// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/redactor.h"
#include "core/diagnostics/zipfile.h"
#include "core/model/health/snapshotdiff.h"
#include "core/store/journalentry.h"

namespace Core
{
struct BundledText {
    NodeName machine;
    QString name;
    QByteArray bytes;
};

struct BundledEvent {
    QDateTime at; // UTC
    Event event;
};

// The data that a support engineer needs to understand what happened to a cluster.
struct Bundle {
    QDateTime at; // UTC
    QByteArray versions;
    QByteArray profile; // JSON; holds no secret
    QByteArray snapshot; // a recording of that moment; already redacted, so it is stored as is
    // The last output of each probe, by probe name, with a line for its exit status if that was not
    // 0.
    QList<BundledText> outputs;
    // cluster.conf as stored on the nodes, passwords included: "committed", "local", "pending".
    QList<BundledText> confs;
    QList<BundledEvent> events;
    Expected<QList<JournalEntry>> journal;
    QByteArrayList programLog;
    QByteArrayList secrets; // all known secrets, to be removed from every text
};

// The files of the archive, in one folder. All texts are redacted. File names are safe and unique,
// whatever the machine names are. Texts are in English, for support. Pure; any thread.
QList<ArchiveFile> bundleFiles(const Bundle &bundle);

// Writes these files atomically as one .zip. Errors: Storage, Refused. Any thread.
Expected<void> writeBundle(const Bundle &bundle, const QString &file);
} // namespace Core
