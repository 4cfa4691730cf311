// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/surveyfacts.h"
#include "core/plan/plan.h"

// Verifies that a disk is unused before a step writes to it. No single tool can prove this, so the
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
SurveyedDisk surveyedDisk(const SurveyFacts &facts);
// Describes a fact such as "partition sda1".
Message describeDiskUse(const QString &line);
Message diskInUseText(const NodeName &node, const QString &device, const SurveyedDisk &disk);
// The path of a partition, in the same naming scheme as `disk`.
QString partitionOf(const QString &disk, int number);

// Returns the text that confirms this disk: its serial number, if it has one.
QString warnOfOverwrite(const NodeName &node, const QString &device, const SurveyedDisk &disk,
                        ActionPlan &plan);
// Repeats every probe just before the step, and sends nothing unless the same disk is still unused.
Step withUnusedDiskCheck(const NodeName &node, const SurveyedDisk &confirmed, Step step,
                         const QString &root = {});
} // namespace Core
