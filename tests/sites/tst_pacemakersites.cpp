// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/facts/patch.h"
#include "core/model/health/health.h"
#include "core/stack/pacemaker/pacemakerprobes.h"
#include "core/stack/stacks.h"
#include "tests/sites/scheduler.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

#include <QTest>
#include <QTextStream>

#include <stdexcept>

using namespace Core;
using namespace Qt::StringLiterals;

// Compares the prediction for the loss of each node with Pacemaker's scheduler, on generated sites.
class TstPacemakerSites : public QObject
{
    Q_OBJECT
    struct Score {
        int sites = 0;
        int readySites = 0;
        int falseReady = 0;
        int falseAlarms = 0;
        int outcomes = 0;
        int agreed = 0;
    };

    // BINOME_SITES lists seeds and ranges: "7 20-30".
    static QList<quint32> seeds()
    {
        QList<quint32> all;
        const QString ranges = qEnvironmentVariable("BINOME_SITES", u"1-5 10 17 48 63 82 120"_s);
        for (const QString &range : ranges.split(u' ', Qt::SkipEmptyParts)) {
            const quint32 last = range.section(u'-', -1).toUInt();
            for (quint32 seed = range.section(u'-', 0, 0).toUInt(); seed > 0 && seed <= last;
                 ++seed)
                all << seed;
        }
        return all;
    }

    ClusterSnapshot snapshotOf(const Sites::PacemakerSite &site, const QString &cib) const
    {
        static const QStringList probed{u"crm-mon"_s, u"pacemaker-simulation"_s,
                                        u"pacemaker-fencer"_s};
        ClusterSnapshot snapshot;
        QList<Patch> patches;
        for (int node = 0; node < 2; ++node) {
            const NodeName name(Sites::nodeName(node));
            const auto read = [&](const QString &probe, const QByteArray &output) {
                ProbeResult result = Testing::answer(probe, output);
                result.machine = name;
                patches << Testing::patchOf(result);
            };
            snapshot.machines[name].name = name;
            snapshot.machines[name].contact = {ContactState::Connected};
            patches << Patch{
                name, Observer(name), {ProvidersFact{{u"corosync"_s, u"pacemaker"_s}}}};
            read(u"corosync-conf"_s, site.quorum.configuration().toUtf8());
            read(u"corosync-quorum"_s, site.quorum.report(node).toUtf8());
            for (const Probe &probe : pacemakerProbes({.name = name})) {
                if (probed.contains(probe.id.text()))
                    read(probe.id.text(), m_shell.run('(' + probe.script + "\n) || :", cib));
            }
        }
        return withDetectedStack(applied(snapshot, patches));
    }

    static void compareFates(const QString &scene, const Prediction &prediction,
                             const Sites::LossOutcome &outcome, const QList<GuestView> &guests,
                             Score &score)
    {
        for (const auto &[resource, fate] : outcome.fates.asKeyValueRange()) {
            const GuestView *guest = firstWith(guests, &GuestView::name, VmName(resource));
            const GuestFate *predicted
                = guest ? firstWith(prediction.guests, &GuestFate::id, guest->id) : nullptr;
            // A clone that may be promoted on both nodes is no guest.
            if (!guest && resource.size() == 2)
                continue;
            ++score.outcomes;
            if (predicted && fate == word(predicted->fate))
                ++score.agreed;
            else
                qInfo().noquote() << scene << resource << fate << "but predicted"
                                  << (predicted ? word(predicted->fate) : "nothing")
                                  << (predicted ? logText(predicted->why) : QString());
        }
    }

    void compareSite(quint32 seed, Score &score) const
    {
        const Sites::PacemakerSite site = Sites::generatePacemakerSite(seed);
        const QString cib = Sites::settledCib(site, m_shell);
        if (qEnvironmentVariableIsSet("BINOME_SITE_FILES"))
            QTextStream(stdout) << site.quorum.configuration() << cib;
        const ClusterSnapshot snapshot = snapshotOf(site, cib);
        const Health health
            = healthOf(snapshot, [](const EvidenceRef &) { return std::chrono::milliseconds(0); });
        const bool isReady = health.nextFailure.state == VerdictState::Ok;
        bool survivesBoth = true;
        for (int lost = 0; lost < 2; ++lost) {
            const QString scene = u"site %1, loss of %2:"_s.arg(seed).arg(Sites::nodeName(lost));
            const Sites::LossOutcome outcome = Sites::judgeLossOf(lost, site, cib, m_shell);
            const QList<Failure> loss{{FailureKind::PowerLoss, NodeName(Sites::nodeName(lost))}};
            const Prediction *prediction = firstWith(health.failures, &Prediction::failures, loss);
            if (!prediction)
                throw std::runtime_error(scene.toStdString() + " no prediction");
            compareFates(scene, *prediction, outcome, guestsOf(snapshot), score);
            survivesBoth = survivesBoth && outcome.isSurvived;
            if (prediction->state == VerdictState::Ok && !outcome.isSurvived) {
                ++score.falseReady;
                qInfo().noquote() << scene << "false Ready";
            }
        }
        ++score.sites;
        score.readySites += int(isReady);
        score.falseReady += int(isReady && !survivesBoth);
        if (!isReady && survivesBoth) {
            ++score.falseAlarms;
            qInfo().noquote() << "site" << seed << "survives, but Failover is"
                              << logText(health.nextFailure.headline) << '/'
                              << logText(health.nextFailure.reason);
        }
    }

    Sites::SiteShell m_shell;
    Score m_score;

private slots:
    void initTestCase()
    {
        if (const QString missing = m_shell.fetchTools(); !missing.isEmpty())
            QSKIP(qPrintable(missing));
        QVERIFY2(!seeds().isEmpty(), "BINOME_SITES must list seeds or ranges, such as 7 20-30");
    }

    void noSiteIsFalselyReady_data()
    {
        QTest::addColumn<quint32>("seed");
        for (const quint32 seed : seeds())
            QTest::addRow("%u", seed) << seed;
    }

    void noSiteIsFalselyReady()
    {
        QFETCH(const quint32, seed);
        const int before = m_score.falseReady;
        try {
            compareSite(seed, m_score);
        } catch (const std::runtime_error &error) {
            QFAIL(error.what());
        }
        QCOMPARE(m_score.falseReady, before);
    }

    // Binôme shows the worse of two possible outcomes, so a few differ from the final state.
    void cleanupTestCase() const
    {
        qInfo("%d sites, %d Ready, %d false Ready, %d false alarms; %d of %d outcomes agree",
              m_score.sites, m_score.readySites, m_score.falseReady, m_score.falseAlarms,
              m_score.agreed, m_score.outcomes);
        QVERIFY(m_score.agreed * 100 >= m_score.outcomes * 98);
    }
};

BINOME_TEST(TstPacemakerSites)
#include "tst_pacemakersites.moc"
