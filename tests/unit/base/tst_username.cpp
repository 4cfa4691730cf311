// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/username.h"
#include "tests/testmain.h"

#include <QMap>
#include <QTest>

// The user name that is recorded in the audit log.
class TstUserName : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        for (const char *name : {"USER", "LOGNAME", "USERNAME"})
            m_before.insert(name, qgetenv(name));
    }
    void cleanup()
    {
        for (auto one = m_before.cbegin(); one != m_before.cend(); ++one) {
            if (!one->isNull())
                qputenv(one.key(), *one);
        }
    }

    void fallsBackToTheSystemWithoutEnvironment()
    {
        for (auto one = m_before.cbegin(); one != m_before.cend(); ++one)
            qunsetenv(one.key());
        const QString name = Core::userName();
        QVERIFY(!name.isEmpty());
        QVERIFY(name != QStringLiteral("?"));
    }

private:
    QMap<const char *, QByteArray> m_before;
};

BINOME_TEST(TstUserName)
#include "tst_username.moc"
