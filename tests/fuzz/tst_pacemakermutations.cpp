// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/pacemakersimulation.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
QByteArray mutated(QByteArray text, QRandomGenerator &random)
{
    static const QByteArrayList pieces{"\n== ",
                                       "\n== basis\n",
                                       "\n",
                                       "<",
                                       ">",
                                       "/>",
                                       "\"",
                                       "\n</primitive>\n",
                                       "\n<nvpair/>\n",
                                       "\n<primitive>\n",
                                       "\n * Restart\n",
                                       "\xFF",
                                       ""};
    for (int edits = random.bounded(1, 5); edits > 0; --edits)
        text.replace(random.bounded(int(text.size()) + 1), random.bounded(40),
                     pieces.at(random.bounded(int(pieces.size()))));
    return text;
}

// Every mutation is either read or refused with a reason, and both happen.
template <typename Parse> void survivesMutations(const QString &capture, Parse parse)
{
    QFile file(Testing::source(u"tests/unit/action/pacemaker/"_s + capture));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray original = file.readAll();
    QRandomGenerator random(20'261'226);
    constexpr int rounds = 150;
    int refused = 0;
    for (int round = 0; round < rounds; ++round) {
        const auto result = parse(mutated(original, random));
        QVERIFY(
            result
            || (result.error().kind == ErrorKind::ParseFailed && !result.error().what.isEmpty()));
        refused += int(!result);
    }
    QVERIFY(refused > 0 && refused < rounds);
}
} // namespace

class TstPacemakerMutations : public QObject
{
    Q_OBJECT
private slots:
    void parsesDamagedPredictions()
    {
        survivesMutations(u"healthy.n2.simulation"_s, parsePacemakerPredictions);
    }
    void parsesDamagedSimulations() { survivesMutations(u"move-nfs.trial"_s, parsePacemakerTrial); }
    void parsesDamagedFencerOutput() { survivesMutations(u"n1.fencer"_s, parsePacemakerFencer); }
    void parsesDamagedResourceSettings()
    {
        survivesMutations(u"built.configuration"_s, parsePacemakerConfig);
    }
};

BINOME_TEST(TstPacemakerMutations)
#include "tst_pacemakermutations.moc"
