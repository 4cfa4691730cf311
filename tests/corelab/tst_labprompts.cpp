// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QFile>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests that SSH prompts reach the session once per machine, and that the user's reply reaches
// sshd.
class TstLabPrompts : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void cleanup();
    void trustedKeyOpensTheConnection();
    void declinedKeyIsRefusedUntilTheNextPrompt();
    void silenceIsReportedSoonAfterTheLastByte();

private:
    std::unique_ptr<Session> untrustedSession(); // a session that knows none of the host keys

    std::unique_ptr<OpenLab> m_lab;
};

void TstLabPrompts::init()
{
    m_lab = std::make_unique<OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
}

void TstLabPrompts::cleanup()
{
    m_lab.reset();
}

std::unique_ptr<Session> TstLabPrompts::untrustedSession()
{
    ClusterProfile profile = m_lab->session().profile();
    for (ProfileMachine &machine : profile.machines)
        machine.knownHostsFile = m_lab->folder() + u"/nobody"_s;
    return std::make_unique<Session>(profile);
}

void TstLabPrompts::trustedKeyOpensTheConnection()
{
    const auto session = untrustedSession();
    QMap<NodeName, HostKeyQuestion> asked;
    QSet<quint64> ids;
    connect(session.get(), &Session::hostKeyAsked, session.get(),
            [&](const HostKeyQuestion &question) {
                asked.insert(question.machine, question);
                ids << question.id;
            });
    session->open();
    QVERIFY(OpenLab::within([&] { return asked.size() == 3; }));
    QCOMPARE(ids.size(), 3); // prompt IDs are unique across connections
    const NodeName node1(u"node1"_s);
    QVERIFY(asked.value(node1).sha256.startsWith(u"SHA256:"_s));
    const auto contact = [&](const NodeName &name) {
        return session->store().current()->machines.value(name).contact;
    };
    QVERIFY(OpenLab::within([&] { // published one event loop pass later
        return contact(node1).state == ContactState::NeedsAnswer;
    }));
    session->answerHostKey(asked.value(node1).id, true);
    QVERIFY(OpenLab::within([&] { return contact(node1).state == ContactState::Connected; }));
    QCOMPARE(contact(NodeName(u"node2"_s)).state, ContactState::NeedsAnswer);
    QVERIFY(QFile::exists(m_lab->folder() + u"/nobody"_s));
}

void TstLabPrompts::declinedKeyIsRefusedUntilTheNextPrompt()
{
    const auto session = untrustedSession();
    int asked = 0;
    connect(session.get(), &Session::hostKeyAsked, session.get(),
            [&](const HostKeyQuestion &question) {
                ++asked;
                session->answerHostKey(question.id, false);
            });
    session->open();
    QVERIFY(OpenLab::within([&] { return session->settled(); }));
    for (const Machine &machine : session->store().current()->machines)
        QCOMPARE(machine.contact.state, ContactState::Refused);
    QCOMPARE(asked, 3);
    session->reconnect(NodeName(u"node1"_s));
    QVERIFY(OpenLab::within([&] { return asked == 4; }));
}

void TstLabPrompts::silenceIsReportedSoonAfterTheLastByte()
{
    QVERIFY(m_lab->settled());
    QDateTime reportedAt;
    connect(&m_lab->session().store(), &SnapshotStore::published, this,
            [&](const SnapshotPtr &snapshot) {
                const Contact contact = snapshot->machines.value(NodeName(u"node1"_s)).contact;
                if (contact.state == ContactState::Silent && !reportedAt.isValid())
                    reportedAt = QDateTime::currentDateTimeUtc();
            });
    QVERIFY2(m_lab->lab({u"cut"_s, u"ssh:node1"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return reportedAt.isValid(); }));
    // The target is two seconds, which the benchmark checks. A loaded machine may take longer.
    const QDateTime since = m_lab->machine(u"node1"_s).contact.since.value_or(QDateTime());
    QVERIFY(since.isValid());
    QVERIFY2(since.msecsTo(reportedAt) < 4'000,
             QByteArray::number(since.msecsTo(reportedAt)).constData());
}

BINOME_TEST(TstLabPrompts)
#include "tst_labprompts.moc"
