// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/redactor.h"
#include "core/diagnostics/zipfile.h"
#include "core/model/health/snapshotdiff.h"
#include "core/store/journalentry.h"

#include <QFuture>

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
    QByteArray verdicts; // those of the snapshot; see verdictsText()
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

// Like bundleFiles(), for parts that are already anonymized. Ignores the logs and `confs`.
QList<ArchiveFile> anonymizedFiles(const Bundle &bundle);

enum class BundleKind : quint8 { Complete, Anonymized };

// A bundle as the user reviews it before it is saved.
struct BundleContent {
    QDateTime at; // UTC
    QList<ArchiveFile> files;
    MessageList notes; // what the files disclose; not part of the archive
};
BundleContent completeBundle(const Bundle &bundle);
Message bundleIsNotSentNote();

// Writes the files atomically as one .zip, on the thread pool. Errors: Storage, Refused.
QFuture<Expected<void>> saveBundle(const BundleContent &content, const QString &file);
} // namespace Core
