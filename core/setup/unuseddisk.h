// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// Verifies that a disk is unused before setup writes to it. No single tool can prove this, so the
// survey runs all of them. If a probe fails, the disk counts as in use.
namespace Core
{
// A part of a survey script that probes `device`, if it is not empty. `root` precedes every path.
QByteArray unusedDiskSurvey(const QString &device, const QString &root = {});
// Defines the shell function "probeDisk DEVICE", which prints the same facts.
QByteArray unusedDiskFunction();

struct SurveyedDisk {
    QString device; // /dev/disk/by-id/... if the disk has such a name; empty if it does not exist
    QString serial; // empty if the disk reports none
    QString wwn;
    QString model;
    qint64 size = 0; // bytes
    int sectorSize = 0; // logical sector size in bytes, or 0 if not reported
    MessageList uses; // empty if the disk is unused
};
SurveyedDisk surveyedDisk(const MachineSurvey &survey);
// Describes a fact such as "partition sda1".
Message describeDiskUse(const QString &line);
// The path of a partition, in the same naming scheme as `disk`.
QString partitionOf(const QString &disk, int number);

// Lists the disks of both nodes, for a stage whose disk has not been chosen yet.
void listDisks(const SetupState &state, StageReport &report);
// Reports what was found on the disks of these nodes. Blocks unless each one is unused.
void checkUnusedDisks(const SetupState &state, const QList<NodeName> &nodes, StageReport &report);
void checkUnusedDisk(const NodeName &node, const QString &device, const SurveyedDisk &disk,
                     StageReport &report);
// Blocks if two replicas would differ in their logical sector size. DRBD passes each write to both
// disks, and one with larger sectors rejects the small ones. ZFS replication has no such limit.
void checkSectorSizes(const QMap<NodeName, int> &sizes, StageReport &report);
// Returns the text that confirms this disk: its serial number, if it has one.
QString warnOfOverwrite(const NodeName &node, const QString &device, const SurveyedDisk &disk,
                        ActionPlan &plan);
// The user must type the serial numbers, separated by a space.
void confirmWithSerials(const SetupState &state, const QList<NodeName> &nodes, ActionPlan &plan);
// The text that confirmWithSerials() asks for; none without nodes.
StageConfirmations diskConfirmations(const SetupState &state, const QList<NodeName> &nodes);
// Repeats every probe just before the step, and sends nothing unless the same disk is still unused.
Step withUnusedDiskCheck(const SetupState &state, const NodeName &node, Step step,
                         const QString &root = {});
Step withUnusedDiskCheck(const NodeName &node, const SurveyedDisk &confirmed, Step step,
                         const QString &root = {});
} // namespace Core
