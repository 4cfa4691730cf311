// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"
#include "core/model/facts/clustersnapshot.h"

// The listings that need only one poll. Their JSON keys are a public interface; see the man pages.
namespace Ctl
{
int listNodes(const CommandLine &line);
int listBmcs(const CommandLine &line);
int listHaServices(const CommandLine &line);
int listDrbdResources(const CommandLine &line);

QByteArray nodesDocument(const Core::ClusterSnapshot &snapshot);
int printHaServices(const Core::ClusterSnapshot &snapshot, bool json); // returns the exit code
QString drbdResourcesText(const Core::ClusterSnapshot &snapshot); // empty if there is none
} // namespace Ctl
