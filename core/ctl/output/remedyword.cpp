// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/remedyword.h"

#include "core/model/facts/firstof.h"
#include "core/plan/verbs.h"

namespace Ctl
{
using namespace Core;

QString remedyWord(Remedy remedy)
{
    using Word = std::pair<Remedy, const char *>;
    // Scripts rely on these words. Any other verb has the word of the audit log.
    static constexpr std::array words{
        Word{Remedy::None, ""},
        Word{VerbKind::AckFence, "ack-fence"},
        Word{VerbKind::LowerVotes, "lower-votes"},
        Word{VerbKind::PowerOn, "power-on"},
        Word{Remedy::RepairSplitBrain, "repair-split-brain"},
        Word{VerbKind::RecoverService, "reset-service"},
        Word{VerbKind::PowerOff, "power-off"},
        Word{VerbKind::RestartDaemons, "restart-services"},
        Word{VerbKind::DrillPowerLoss, "test-power-loss"},
        Word{VerbKind::EndMaintenance, "end-maintenance"},
        Word{VerbKind::ArmHa, "arm-ha"},
        Word{Remedy::ResumeJob, "resume-job"},
        Word{Remedy::AbandonJob, "abandon-job"},
        Word{VerbKind::StartGuest, "start-guest"},
        Word{VerbKind::ThawService, "unfreeze"},
        Word{VerbKind::ClearBans, "clear-constraints"},
        Word{VerbKind::Replicate, "replicate"},
        Word{VerbKind::Attach, "attach-disk"},
        Word{VerbKind::RestoreVotes, "restore-votes"},
        Word{VerbKind::JoinCluster, "join-cluster"},
        Word{VerbKind::ColdStart, "start-cluster"},
        Word{VerbKind::RestoreNode, "restore-node"},
        Word{VerbKind::PauseReplication, "pause-replication"},
        Word{VerbKind::DiscardWrites, "discard-writes"},
        Word{VerbKind::ReplaceDisk, "replace-disk"},
        Word{VerbKind::EnableService, "start-older-copy"},
        Word{VerbKind::DisableService, "disable-guest"},
        Word{VerbKind::Secondary, "demote"},
        Word{VerbKind::Primary, "promote"},
        Word{VerbKind::TakeOverGuest, "take-over"},
    };
    const Word *word = firstWith(words, &Word::first, remedy);
    return QString::fromLatin1(word ? word->second
                                    : entryOf(remedy.verb.value_or(VerbKind())).word);
}
} // namespace Ctl
