// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/subcommand.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/pve/guestbackups.h"
#include "core/stack/pve/guestfailures.h"

// `binomectl guest CLUSTER`. The JSON keys are a public interface; see binomectl-tasks(1).
namespace Ctl
{
int listGuests(const CommandLine &line);

class GuestList
{
public:
    GuestList(const Core::ClusterSnapshot &snapshot, const QDateTime &now);

    const QList<Core::GuestView> &guests() const { return m_guests; } // by id, templates included
    QString text() const;
    QByteArray document() const;
    // Writes the JSON members that are shared with `binomectl status`.
    void writeDetails(JsonWriter &json, const Core::GuestView &guest) const;

private:
    QStringList rowOf(const Core::GuestView &guest) const;
    void writeFailure(JsonWriter &json, int guest) const;
    void writeBackup(JsonWriter &json, int guest) const;

    QDateTime m_now;
    QList<Core::GuestView> m_guests;
    QMap<int, Core::GuestFailure> m_failures;
    QMap<int, Core::GuestBackup> m_backups;
    QMap<int, Core::ReplicationJob> m_replicas; // the worst job of each guest
};
} // namespace Ctl
