// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/repairhistory.h"

#include "core/action/drbd/splitbrainfinish.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/plan/verbs.h"
#include "core/stack/pve3/clusvcadm.h"

#include <algorithm>
#include <array>

namespace Histories
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr int mostTries = 30; // to bring it to its end in peace

QString clusterOfStories()
{
    return u"virtual"_s;
}

QString folderOfCopies()
{
    return u"/saved"_s;
}

bool leavesOpen(const Error &error)
{
    return error.kind == ErrorKind::Unreachable || error.kind == ErrorKind::Timeout
        || error.kind == ErrorKind::Cancelled;
}

QString blockersOf(const ActionPlan &plan)
{
    QStringList words;
    for (const Finding &finding : plan.findings) {
        if (finding.severity == Severity::Blocker)
            words << logText(finding.text);
    }
    return words.join(u"; "_s);
}

JournalLine lineOf(JournalEvent event, int step, const NodeName &machine = {})
{
    JournalLine line;
    line.event = event;
    line.step = step;
    line.machine = machine;
    return line;
}

// DRBD itself chose the other side, by the policy that its configuration names: after-sb-1pri
// discard-secondary gives up whatever a side wrote alone that is Secondary when they meet.
bool isGivenUpByDrbd(const Lab::World &world, const GuestWrite &write)
{
    if (write.alone() == 0)
        return false;
    const std::string device = "drbd" + write.write.volume.substr(4, 1) + ": "; // "drbd1vg/..."
    const auto &ring = world.node(write.alone()).kernelRing;
    return std::any_of(ring.cbegin(), ring.cend(), [&](const std::string &line) { // "[   12.345] "
        return line.find(device) != std::string::npos
            && line.find("automatically solved. Sync from peer node") != std::string::npos
            && std::stod(line.substr(1)) >= write.at;
    });
}
} // namespace

QString RepairHistory::aMoment()
{
    const int guest = 100 + below(4);
    const bool service = guest != 103;
    switch (below(10)) {
    case 0:
    case 1:
        return u"cut drbd"_s;
    case 2:
        return u"heal drbd"_s;
    case 3:
    case 4:
        return u"%1 %2 %3"_s.arg(service ? u"service-migrate"_s : u"guest-migrate"_s)
            .arg(guest)
            .arg(aNode());
    case 5:
        return u"%1 %2"_s.arg(service ? u"service-disable"_s : u"guest-stop"_s).arg(guest);
    case 6:
        return u"guest-start %1 %2"_s.arg(guest).arg(aNode()); // it may run there and here
    case 7:
        if (Lab::hostOf(*m_cluster.world().guest(guest)) != 0)
            return u"set guest-write-rate %1:64"_s.arg(guest);
        return u"%1 %2 %3"_s.arg(service ? u"service-enable"_s : u"guest-start"_s)
            .arg(guest)
            .arg(aNode());
    case 8:
        return u"drbd-secondary %1 r%2"_s.arg(aNode()).arg(1 + below(2));
    default:
        return u"set guest-write-rate %1:%2"_s.arg(guest).arg(chance(40) ? 0 : 512);
    }
}

void RepairHistory::live(int moments)
{
    for (int i = 0; i < moments; ++i) {
        const QString moment = aMoment();
        const bool done = m_cluster.event(moment);
        m_story << u"%1 s: %2%3"_s.arg(m_cluster.now()).arg(moment, done ? QString() : u" (no)"_s);
        m_cluster.pass(1 + below(25));
    }
}

// Apart and proven, or together again with something left to do.
QList<ResourceName> RepairHistory::open(const ClusterSnapshot &now) const
{
    QList<ResourceName> found;
    for (const ResourceName &resource : {ResourceName(u"r1"_s), ResourceName(u"r2"_s)}) {
        const auto brain = splitBrainOf(now, resource);
        const SplitBrainPast past
            = splitBrainPast(m_journal, clusterOfStories(), resource, &clusvcadm());
        if (brain ? brain->apart.kind == ApartKind::SplitBrain
                  : !stillLeft(past, now, resource).leftNothing())
            found << resource;
    }
    return found;
}

SplitBrainWish RepairHistory::wishFor(const ResourceName &resource, const ClusterSnapshot &now,
                                      bool careful)
{
    SplitBrainWish wish{resource, NodeName(aNode()), folderOfCopies(), {}};
    wish.past = splitBrainPast(m_journal, clusterOfStories(), resource, &clusvcadm());
    const auto brain = splitBrainOf(now, resource);
    if (!brain) {
        wish.victim = {};
        return wish;
    }
    for (const SplitSide &side : brain->sides) {
        if (side.node != wish.victim)
            continue;
        for (const SplitVolume &volume : side.mustSave.value_or(QList<SplitVolume>())) {
            if (!careful && chance(10))
                wish.giveUp << volume.path();
            else if (chance(60))
                wish.putBack << volume.path();
        }
    }
    if (!careful && chance(10))
        wish.saveFolder = chance(50) ? QString() : u"/nowhere"_s;
    return wish;
}

// At most one in a repair, at any of its commands.
void RepairHistory::planMishap()
{
    const int at = below(60);
    const auto what
        = std::array{Mishap::NotSent, Mishap::AnswerLost, Mishap::Refused}[size_t(below(3))];
    const QString beside = chance(30) ? aMoment() : QString();
    m_cluster.mishap
        = [this, at, what, beside, count = 0](const NodeName &, const QString &line) mutable {
              if (count++ != at)
                  return Mishap::None;
              if (!beside.isEmpty()) {
                  m_story << u"   meanwhile: %1%2"_s.arg(
                      beside, m_cluster.event(beside) ? QString() : u" (no)"_s);
                  m_cluster.pass(5);
                  return Mishap::None;
              }
              m_story << u"   mishap %1 at: %2"_s.arg(int(what)).arg(line);
              return what;
          };
}

Outcome RepairHistory::step(const Step &step, int index, JournalEntry &entry)
{
    entry.lines << lineOf(JournalEvent::StepBegan, index);
    m_cluster.sent.clear();
    m_cluster.giveTime(step.info.timeout);
    Expected<void> done = step.execute(m_cluster);
    for (const QString &sent : std::as_const(m_cluster.sent)) { // "node2# dd ..."
        entry.lines << lineOf(JournalEvent::Output, index, NodeName(sent.section(u'#', 0, 0)));
        entry.lines.last().text = u'$' + sent.section(u'#', 1);
    }
    if (!done && (m_cluster.sent.isEmpty() || !leavesOpen(done.error())))
        return {OutcomeKind::Failed, index, done.error()};
    m_cluster.giveTime(step.info.timeout);
    done = step.verify(m_cluster);
    if (!done)
        return {OutcomeKind::NotConfirmed, index, done.error()};
    entry.lines << lineOf(JournalEvent::StepEnded, index);
    return {OutcomeKind::Done, index, {}};
}

// As the runner does, and writes it down.
void RepairHistory::run(const ActionPlan &plan)
{
    JournalEntry entry;
    entry.cluster = clusterOfStories();
    entry.wish = wishJson(*plan.verb);
    for (const Step &one : plan.steps)
        entry.steps << JournalStep{one.info.title, one.info.preview, one.info.pointOfNoReturn};
    Outcome outcome;
    const double began = m_cluster.now();
    for (int i = 0; i < int(plan.steps.size()); ++i) {
        outcome = step(plan.steps[size_t(i)], i, entry);
        if (outcome.kind != OutcomeKind::Done)
            break;
    }
    m_story << u"%1 s: ended as %2 at %3 of %4 (%5): %6"_s.arg(m_cluster.now())
                   .arg(int(outcome.kind))
                   .arg(outcome.step)
                   .arg(plan.steps.size())
                   .arg(logText(plan.steps[size_t(outcome.step)].info.title),
                        outcome.error ? logText(outcome.error->what) + outcome.error->detail
                                      : QString());
    entry.outcome = outcome;
    m_journal.prepend(entry);
    if (outcome.error && outcome.error->kind == ErrorKind::Stale)
        m_met << Met{logText(outcome.error->what), began, m_cluster.now()};
}

QString RepairHistory::repair(const ResourceName &resource, bool careful)
{
    const SnapshotPtr now = m_cluster.freshSnapshot();
    const SplitBrainWish wish = wishFor(resource, *now, careful);
    const ActionPlan plan = planSplitBrain(wish, *now);
    m_story << u"%1 s: repair %2, give up %3, folder “%4”, lost by name: %5, back: %6"_s
                   .arg(m_cluster.now())
                   .arg(resource.text(), wish.victim.text(), wish.saveFolder,
                        wish.giveUp.join(u' '), wish.putBack.join(u' '));
    if (plan.blocked()) {
        m_story << u"   blocked: "_s + blockersOf(plan);
        return blockersOf(plan);
    }
    m_cluster.mishap = {};
    if (!careful && chance(60))
        planMishap();
    run(plan);
    m_cluster.mishap = {};
    const bool thrown = std::any_of(m_journal.first().lines.cbegin(),
                                    m_journal.first().lines.cend(), [&](const JournalLine &line) {
                                        return line.event == JournalEvent::Output
                                            && m_journal.first().steps[line.step].preview.contains(
                                                u"--discard-my-data"_s);
                                    });
    if (thrown) {
        ++m_repairs;
        m_named << Named{wish.victim.text().right(1).toInt(), wish.giveUp, m_cluster.now()};
    }
    return {};
}

QString RepairHistory::bringToItsEnd()
{
    m_cluster.event(u"heal drbd"_s);
    QString why;
    for (int i = 0; i < mostTries; ++i) {
        m_cluster.pass(30);
        const SnapshotPtr now = m_cluster.freshSnapshot();
        const QList<ResourceName> left = open(*now);
        const bool together
            = std::none_of(m_cluster.world().resources.cbegin(), m_cluster.world().resources.cend(),
                           [](const Lab::Resource &one) {
                               return one.side(1).connection != Lab::Connection::Connected;
                           });
        if (left.isEmpty() && together)
            return {};
        for (const ResourceName &resource : left)
            why = repair(resource, true);
        for (const int guest : {100, 101, 102, 103}) { // as the sentence asks for
            if (!why.contains(u"Guest %1 runs on"_s.arg(guest)))
                continue;
            m_cluster.event(u"service-disable %1"_s.arg(guest));
            m_cluster.event(u"guest-stop %1"_s.arg(guest)); // started by hand, beside its service
        }
        if (left.isEmpty()) { // somebody had disconnected it, or a repair ended in between
            for (const QString &node : {u"node1"_s, u"node2"_s}) {
                for (const QString &resource : {u"r1"_s, u"r2"_s})
                    m_cluster.event(u"drbd-connect %1 %2"_s.arg(node, resource));
            }
        }
    }
    return u"it never came to its end: "_s + why;
}

QString RepairHistory::judged()
{
    QList<std::uint64_t> contents = m_cluster.files().contents();
    for (const Lab::Resource &resource : m_cluster.world().resources) {
        for (const int node : {1, 2}) {
            for (const Lab::LogicalVolume &volume : resource.side(node).group.volumes)
                contents << volume.mark;
        }
    }
    const auto held = m_cluster.book().heldBy(contents);
    for (const GuestWrite &one : m_cluster.book().writes()) {
        const QString volume = QString::fromStdString(one.write.volume);
        const auto &copies = one.write.copies;
        const bool kept = std::any_of(copies.cbegin(), copies.cend(),
                                      [&](const auto &copy) { return held.count(copy.after) > 0; });
        const bool named = std::any_of(m_named.cbegin(), m_named.cend(), [&](const Named &loss) {
            return loss.node == one.alone() && loss.at >= one.at && loss.volumes.contains(volume);
        });
        const bool met = std::any_of(m_met.cbegin(), m_met.cend(), [&](const Met &run) {
            return run.from <= one.at && one.at <= run.until && run.words.contains(volume)
                && run.words.contains(u"a mixture of both"_s);
        });
        if (!kept && !named && !met && !isGivenUpByDrbd(m_cluster.world(), one))
            return u"lost: what node%1 alone had of %2, written at %3 s"_s.arg(one.alone())
                .arg(volume)
                .arg(one.at);
    }
    return {};
}

QString RepairHistory::play()
{
    m_cluster.event(u"set resync-rate 1048576"_s);
    m_cluster.pass(5);
    live(2 + below(5));
    m_cluster.event(u"cut drbd"_s);
    m_cluster.pass(15);
    live(1 + below(5));
    m_cluster.event(u"heal drbd"_s);
    m_cluster.pass(20);
    for (int tries = 1 + below(4); tries > 0; --tries) {
        const QList<ResourceName> left = open(*m_cluster.freshSnapshot());
        if (!left.isEmpty())
            repair(left[below(int(left.size()))], false);
        if (chance(40))
            live(1 + below(2));
    }
    const QString unfinished = bringToItsEnd();
    const QString lost = judged();
    return lost.isEmpty() ? unfinished : lost;
}
} // namespace Histories
