// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/actionoptions.h"
#include "core/ctl/output/actionjson.h"
#include "tests/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Ctl;
using namespace Qt::StringLiterals;

// The options that replace the prompts in a script, and the resulting output.
class TstActionOptions : public QObject
{
    Q_OBJECT
private slots:
    void theYesOptionReplacesATypedName();
    void aBlankReasonIsRefused();
    void stoppingAServiceRequiresConfirmInAdditionToYes();
    void theYesOptionDoesNotOverrideAnInterlock();
    void theConfirmOptionSuppliesTheTextForAnOverride();
    void aPlanIsPrintedAsOneJsonDocument();
    void theOutcomeIsIncludedInTheJson();
};

namespace
{
ActionPlan fenceAcknowledgementPlan()
{
    ActionPlan plan;
    plan.title = message("Manually acknowledge the fencing of %1", {u"node2"_s});
    plan.touches = {NodeName(u"node1"_s)};
    plan.confirmation = {ConfirmationKind::TypeName, u"absolutely node2"_s, true};
    plan.needs = UserRole::Administrator;
    plan.steps = {{.info = {.title = message("Tell fenced"),
                            .copies = CopyEffects::none(),
                            .preview = u"fence_ack_manual node2"_s,
                            .timeout = std::chrono::seconds(150),
                            .pointOfNoReturn = true}}};
    return plan;
}

ActionOptions confirmedOptions()
{
    ActionOptions options;
    options.yes = true;
    options.reason = u"seen unplugged"_s;
    return options;
}

QJsonObject object(const QByteArray &document)
{
    return QJsonDocument::fromJson(document).object();
}
} // namespace

void TstActionOptions::theYesOptionReplacesATypedName()
{
    ActionPlan plan = fenceAcknowledgementPlan();
    plan.needs = UserRole::Operator;
    const Expected<Approval> approval = obtainApproval(plan, confirmedOptions());
    QVERIFY(approval);
    QCOMPARE(approval->typed, u"absolutely node2"_s);
    QCOMPARE(approval->reason, u"seen unplugged"_s);
}

void TstActionOptions::stoppingAServiceRequiresConfirmInAdditionToYes()
{
    ActionPlan plan;
    plan.confirmation = {.expected = u"node2"_s, .stopsService = true};
    ActionOptions options = confirmedOptions();
    const Expected<Approval> refused = obtainApproval(plan, options);
    QVERIFY(!refused);
    QVERIFY(logText(refused.error().what).endsWith(u"--confirm \"node2\""));
    options.confirm = QStringList{u"node2"_s};
    QVERIFY(obtainApproval(plan, options));
}

// The action engine itself would accept a blank reason.
void TstActionOptions::aBlankReasonIsRefused()
{
    ActionPlan plan = fenceAcknowledgementPlan();
    plan.needs = UserRole::Operator;
    ActionOptions options = confirmedOptions();
    options.reason = u" "_s;
    const Expected<Approval> approval = obtainApproval(plan, options);
    QVERIFY(!approval);
    QCOMPARE(approval.error().kind, ErrorKind::Refused);
}

void TstActionOptions::theYesOptionDoesNotOverrideAnInterlock()
{
    const Expected<Approval> approval
        = obtainApproval(fenceAcknowledgementPlan(), confirmedOptions());
    QVERIFY(!approval);
    QCOMPARE(approval.error().kind, ErrorKind::Refused);
    QVERIFY(rendered(approval.error().what).contains(u"--confirm \"absolutely node2\""_s));
}

void TstActionOptions::theConfirmOptionSuppliesTheTextForAnOverride()
{
    ActionOptions options = confirmedOptions();
    options.confirm = QStringList{u"node2"_s}; // checked by the engine
    const Expected<Approval> approval = obtainApproval(fenceAcknowledgementPlan(), options);
    QVERIFY(approval);
    QCOMPARE(approval->typed, u"node2"_s);
}

void TstActionOptions::aPlanIsPrintedAsOneJsonDocument()
{
    const QJsonObject plan = object(planDocument(u"pair"_s, fenceAcknowledgementPlan(), {}));
    QCOMPARE(plan[u"format"_s].toString(), u"plan"_s);
    QCOMPARE(plan[u"needs"_s].toString(), u"administrator"_s);
    QCOMPARE(plan[u"blocked"_s].toBool(true), false);
    QCOMPARE(plan[u"confirmation"_s][u"type"_s].toString(), u"absolutely node2"_s);
    const QJsonObject step = plan[u"steps"_s].toArray().first().toObject();
    QCOMPARE(step[u"command"_s].toString(), u"fence_ack_manual node2"_s);
    QCOMPARE(step[u"pointOfNoReturn"_s].toBool(), true);
}

void TstActionOptions::theOutcomeIsIncludedInTheJson()
{
    Outcome outcome{OutcomeKind::NotConfirmed, 0,
                    Error{ErrorKind::Timeout, message("not seen"), {}}};
    const QJsonObject reported
        = object(actionDocument(u"pair"_s, fenceAcknowledgementPlan(), {}, {u"a note"_s}, outcome));
    QCOMPARE(reported[u"format"_s].toString(), u"action"_s);
    QCOMPARE(reported[u"notes"_s].toArray().size(), 1);
    QCOMPARE(reported[u"outcome"_s][u"result"_s].toString(), u"not-confirmed"_s);
    QCOMPARE(reported[u"outcome"_s][u"step"_s].toInt(), 1);
    QCOMPARE(reported[u"outcome"_s][u"error"_s][u"message"_s].toString(), u"not seen"_s);
    QVERIFY(reported[u"outcome"_s][u"message"_s].isNull());
    outcome.result = message("down for 12 s");
    const QJsonObject more
        = object(actionDocument(u"pair"_s, fenceAcknowledgementPlan(), {}, {}, outcome));
    QCOMPARE(more[u"outcome"_s][u"message"_s].toString(), u"down for 12 s"_s);
}

BINOME_TEST(TstActionOptions)
#include "tst_actionoptions.moc"
