// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/certificatefingerprint.h"
#include "gui/app/promptqueue.h"
#include "gui/settings/prompts.h"
#include "tests/testmain.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace Gui;

class TstPrompts : public QObject
{
    Q_OBJECT
private slots:
    void hostKeyIsRefusedByEnterAndByClosing();
    void hostKeyPromptDefaultsToRefusing();
    void certificateFingerprintUsesBrowserFormat();
    void hostKeyIsTrustedByItsButtonOnly();
    void bothFingerprintsAreShown();
    void serverTextIsNeverMarkup();
    void theServersMessageIsShown();
    void secretIsSubmittedOnceAndWiped();
    void cancellingAlsoSendsAnAnswer();
    void promptsOpenOneAtATimeAndNameTheirCluster();
};

static HostKeyQuestion hostKey()
{
    return {7,
            NodeName(QStringLiteral("node1")),
            QStringLiteral("192.0.2.1"),
            22,
            QStringLiteral("ssh-ed25519"),
            QStringLiteral("SHA256:abc"),
            QStringLiteral("0a:1b")};
}

static SecretQuestion secret()
{
    return {9,
            NodeName(QStringLiteral("node1")),
            QStringLiteral("192.0.2.1"),
            QStringLiteral("root"),
            SecretKind::Password,
            {},
            false,
            1};
}

void TstPrompts::hostKeyIsRefusedByEnterAndByClosing()
{
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Escape}) {
        HostKeyPrompt prompt(hostKey());
        QSignalSpy answered(&prompt, &HostKeyPrompt::answered);
        prompt.open();
        QTest::keyClick(&prompt, key);
        QCOMPARE(answered.size(), 1);
        QCOMPARE(answered.first().at(0).toULongLong(), 7ULL);
        QCOMPARE(answered.first().at(1).toBool(), false);
    }
}

void TstPrompts::certificateFingerprintUsesBrowserFormat()
{
    HostKeyQuestion question = hostKey();
    question.keyType = QString::fromLatin1(certificateKeyType);
    question.sha256 = certificateFingerprint("abc");
    const HostKeyPrompt prompt(question);
    QString text;
    for (const QLabel *label : prompt.findChildren<QLabel *>())
        text += label->text();
    QVERIFY(text.contains(u"BMC certificate of node1"));
    QVERIFY(text.contains(u"BA:78:16:BF:8F:01"));
    QVERIFY(!text.contains(u"ssh-keygen"));
}

void TstPrompts::hostKeyPromptDefaultsToRefusing()
{
    HostKeyPrompt prompt(hostKey());
    prompt.open();
    const auto *focused = qobject_cast<QPushButton *>(prompt.focusWidget());
    QVERIFY(focused);
    QCOMPARE(focused->text(), QStringLiteral("Do not connect"));
    for (const QPushButton *button : prompt.findChildren<QPushButton *>())
        QCOMPARE(button->isDefault(), button == focused);
}

void TstPrompts::hostKeyIsTrustedByItsButtonOnly()
{
    HostKeyPrompt prompt(hostKey());
    QSignalSpy answered(&prompt, &HostKeyPrompt::answered);
    prompt.open();
    for (QPushButton *button : prompt.findChildren<QPushButton *>()) {
        if (!button->isDefault())
            button->click();
    }
    QCOMPARE(answered.size(), 1);
    QCOMPARE(answered.first().at(1).toBool(), true);
}

// OpenSSH 6.0 prints only MD5 fingerprints, so the user needs that one to compare.
void TstPrompts::bothFingerprintsAreShown()
{
    const HostKeyPrompt prompt(hostKey());
    QString shown;
    for (const QLabel *label : prompt.findChildren<QLabel *>(QStringLiteral("evidence")))
        shown += label->text();
    QVERIFY2(shown.contains(QLatin1String("SHA256:abc")), qPrintable(shown));
    QVERIFY2(shown.contains(QLatin1String("0a:1b")), qPrintable(shown));
}

void TstPrompts::theServersMessageIsShown()
{
    SecretQuestion question = secret();
    question.kind = SecretKind::KeyboardInteractive;
    question.prompt = QStringLiteral("Response: ");
    question.serverNotice = QStringLiteral("Challenge 4711");
    question.isOneTime = true;
    SecretPrompt prompt(question);
    prompt.open();
    const auto *serverNotice = prompt.findChild<QLabel *>(QStringLiteral("evidence"));
    QVERIFY(serverNotice && serverNotice->isVisible());
    QCOMPARE(serverNotice->text(), question.serverNotice);
    QVERIFY(!prompt.findChild<QCheckBox *>()->isVisible()); // a one-time code is not saved
}

void TstPrompts::serverTextIsNeverMarkup()
{
    SecretQuestion question = secret();
    question.kind = SecretKind::KeyboardInteractive;
    question.prompt = QStringLiteral("<b>Token</b>");
    SecretPrompt prompt(question);
    for (const QLabel *label : prompt.findChildren<QLabel *>())
        QCOMPARE(label->textFormat(), Qt::PlainText);
}

void TstPrompts::secretIsSubmittedOnceAndWiped()
{
    SecretPrompt prompt(secret());
    std::optional<QString> given;
    bool kept = false;
    int times = 0;
    connect(&prompt, &SecretPrompt::answered, this,
            [&](quint64, const std::optional<QString> &text, bool remember) {
                given = text;
                kept = remember;
                ++times;
            });
    prompt.open();
    auto *edit = prompt.findChild<QLineEdit *>();
    QCOMPARE(edit->echoMode(), QLineEdit::Password);
    QTest::keyClicks(edit, QStringLiteral("s3cret"));
    prompt.findChild<QCheckBox *>()->setChecked(true);
    QTest::keyClick(edit, Qt::Key_Return);
    QCOMPARE(times, 1);
    QCOMPARE(given, std::optional(QStringLiteral("s3cret")));
    QVERIFY(kept);
    QVERIFY(edit->text().isEmpty());
}

void TstPrompts::cancellingAlsoSendsAnAnswer()
{
    SecretPrompt prompt(secret());
    int times = 0;
    connect(&prompt, &SecretPrompt::answered, this,
            [&](quint64, const std::optional<QString> &text, bool) { times += text ? 100 : 1; });
    prompt.open();
    prompt.reject();
    QCOMPARE(times, 1);
}

void TstPrompts::promptsOpenOneAtATimeAndNameTheirCluster()
{
    QWidget window;
    window.show();
    PromptQueue queue;
    QList<SecretPrompt *> prompts;
    for (int i = 0; i < 4; ++i) {
        prompts << new SecretPrompt(secret(), &window);
        addClusterHeading(*prompts.last(), QStringLiteral("lyon"));
        queue.present(prompts.last());
    }
    QVERIFY(prompts[0]->isVisible() && !prompts[1]->isVisible());
    QCOMPARE(prompts[0]->accessibleDescription(), QStringLiteral("Cluster lyon"));
    delete prompts[1]; // its cluster was closed
    QTest::keyClick(prompts[0], Qt::Key_Escape);
    QTRY_VERIFY(prompts[2]->isVisible());
    QVERIFY(!prompts[3]->isVisible());
    QTRY_VERIFY(prompts[2]->findChild<QLineEdit *>()->hasFocus());
    delete prompts[2];
    QTRY_VERIFY(prompts[3]->isVisible());
}

BINOME_TEST(TstPrompts)
#include "tst_prompts.moc"
