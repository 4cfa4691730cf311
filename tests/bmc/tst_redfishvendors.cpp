// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bmc/redfishrig.h"
#include "tests/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
enum Quirk : quint16 {
    FinalSlash = 1 << 0, // redirects paths that lack a trailing slash
    RedirectsLogin = 1 << 1,
    ClosesConnections = 1 << 2,
    SessionOnlyInBody = 1 << 3, // no Location header
    TypesInActionInfo = 1 << 4,
    // Refuses the next two commands with InvalidOperationForSystemState.
    BusyAfterCommand = 1 << 5,
    SlowPowerOff = 1 << 6, // reports PoweringOff three times
    RefusesCurrentState = 1 << 7,
};

struct Vendor {
    const char *name;
    const char *system;
    const char *resetTypes;
    int quirks;
};

// The first four lists of reset types come from the captures in bmc-toolbox's redfish-mocks and
// bmclib. Each row has all the quirks that have been reported for that family.
constexpr Vendor vendors[]{
    {"iLO", "1", "On ForceOff ForceRestart Nmi PushPowerButton",
     FinalSlash | BusyAfterCommand | RefusesCurrentState},
    {"iDRAC", "System.Embedded.1",
     "On ForceOff ForceRestart GracefulRestart GracefulShutdown PushPowerButton Nmi PowerCycle",
     RefusesCurrentState},
    {"XCC", "1", "On ForceOff GracefulShutdown GracefulRestart ForceRestart Nmi ForceOn",
     FinalSlash | SlowPowerOff},
    {"Supermicro", "1", "On ForceOff GracefulShutdown GracefulRestart ForceRestart Nmi ForceOn",
     RedirectsLogin | ClosesConnections | SessionOnlyInBody | TypesInActionInfo},
    {"OpenBMC", "system",
     "On ForceOff ForceOn ForceRestart GracefulRestart GracefulShutdown PowerCycle Nmi",
     TypesInActionInfo | SlowPowerOff},
    {"fewest commands", "1", "ForceOn ForceOff PushPowerButton", TypesInActionInfo},
};

// A BMC whose server really changes state. `effects` lists what happened to that server.
class VendorBmc final : public ScriptedRedfish
{
public:
    explicit VendorBmc(const Vendor &vendor) : m_vendor(vendor) { }

    bool isOn = true;
    QStringList effects;
    QSet<QByteArray> sessions;

private:
    bool has(Quirk quirk) const { return (m_vendor.quirks & quirk) != 0; }
    QString ownSystem() const
    {
        return u"/redfish/v1/Systems/"_s + QLatin1StringView(m_vendor.system);
    }
    QStringList resetTypes() const { return QString::fromLatin1(m_vendor.resetTypes).split(u' '); }
    static QJsonObject link(const QString &path) { return {{u"@odata.id"_s, path}}; }

    QByteArray reply(int status, const QJsonObject &body = {}, QByteArray headers = {}) const
    {
        if (has(ClosesConnections))
            headers += "Connection: close\r\n";
        return response(status, QJsonDocument(body).toJson(), headers);
    }

    QByteArray answer(const QByteArray &request, const QByteArray &head,
                      const QByteArray &body) override
    {
        const QByteArray method = request.split(' ').first();
        QByteArray path = request.split(' ').last();
        const bool isLogin = path.startsWith(sessionsPath) && method == "POST";
        if (!path.endsWith('/') && method != "DELETE"
            && (has(FinalSlash) || (isLogin && has(RedirectsLogin))))
            return reply(has(FinalSlash) ? 308 : 301, {}, "Location: " + path + "/\r\n");
        if (path.endsWith('/'))
            path.chop(1);
        if (isLogin)
            return logIn();
        if (path != "/redfish/v1" && !head.contains("X-Auth-Token")
            && !head.contains("Authorization"))
            return reply(401);
        if (method == "DELETE")
            return reply(sessions.remove(path) ? 200 : 404);
        if (method == "POST")
            return reset(QJsonDocument::fromJson(body)[u"ResetType"].toString());
        if (method == "PATCH")
            effects << u"light"_s;
        const QJsonObject found = resource(QString::fromLatin1(path));
        return reply(found.isEmpty() ? 404 : 200, found);
    }

    QByteArray logIn()
    {
        const QByteArray path = QByteArray(sessionsPath) + '/' + QByteArray::number(logins());
        sessions.insert(path);
        const QByteArray location
            = has(SessionOnlyInBody) ? QByteArray() : QByteArray("Location: " + path + "\r\n");
        return reply(201, link(QString::fromLatin1(path)), "X-Auth-Token: token\r\n" + location);
    }

    QJsonObject resource(const QString &path)
    {
        const QJsonArray types = QJsonArray::fromStringList(resetTypes());
        const QString info = ownSystem() + u"/ResetActionInfo"_s;
        if (path == u"/redfish/v1")
            return {{u"Systems"_s, link(u"/redfish/v1/Systems"_s)},
                    {u"Links"_s,
                     QJsonObject{{u"Sessions"_s, link(QString::fromLatin1(sessionsPath))}}}};
        if (path == u"/redfish/v1/Systems")
            return {{u"Members"_s, QJsonArray{link(ownSystem())}}};
        if (path == info)
            return {{u"Parameters"_s,
                     QJsonArray{
                         QJsonObject{{u"Name"_s, u"ResetType"_s}, {u"AllowableValues"_s, types}}}}};
        if (path != ownSystem())
            return {};
        QJsonObject action{
            {u"target"_s, QString(ownSystem() + u"/Actions/ComputerSystem.Reset"_s)}};
        if (has(TypesInActionInfo))
            action.insert(u"@Redfish.ActionInfo", info);
        else
            action.insert(u"ResetType@Redfish.AllowableValues", types);
        QString state = isOn ? u"On"_s : u"Off"_s;
        if (m_pollsUntilOff > 0) {
            --m_pollsUntilOff;
            state = u"PoweringOff"_s;
        }
        return {{u"@odata.id"_s, path},
                {u"PowerState"_s, state},
                {u"IndicatorLED"_s, u"Off"_s},
                {u"Actions"_s, QJsonObject{{u"#ComputerSystem.Reset"_s, action}}}};
    }

    QByteArray reset(const QString &type)
    {
        const bool restarts = type == u"ForceRestart" || type == u"PowerCycle";
        const bool wantsOn = type.endsWith(u"On") || (type == u"PushPowerButton" && !isOn);
        const bool changesNothing = !restarts && wantsOn == isOn;
        if (!resetTypes().contains(type))
            return reply(400);
        if (std::exchange(m_refusals, std::max(0, m_refusals - 1)) > 0
            || (changesNothing && has(RefusesCurrentState)))
            return reply(400, {{u"code"_s, u"iLO.2.14.InvalidOperationForSystemState"_s}});
        if (changesNothing || m_pollsUntilOff > 0) // accepted, but without effect
            return reply(200);
        if (isOn)
            effects << (type.startsWith(u"Force") || restarts ? u"cut"_s : u"shutdown"_s);
        isOn = restarts || wantsOn;
        if (isOn)
            effects << u"boot"_s;
        m_refusals = has(BusyAfterCommand) ? 2 : 0;
        m_pollsUntilOff = !isOn && has(SlowPowerOff) ? 3 : 0;
        return reply(200);
    }

    const Vendor m_vendor;
    int m_refusals = 0;
    int m_pollsUntilOff = 0;
};

struct PowerCase {
    const char *action;
    bool startsOn;
    const char *effects;
};

constexpr PowerCase powerCases[]{
    {"on", false, "boot"},       {"on", true, ""},
    {"off", true, "cut"},        {"off", false, ""},
    {"cycle", true, "cut boot"}, {"cycle", false, "boot"},
    {"reset", true, "cut boot"}, {"soft", true, "shutdown"},
    {"identify", true, "light"},
};

QFuture<Expected<void>> start(RedfishClient &client, const QByteArray &action)
{
    const QHash<QByteArray, PowerState> states{
        {"on", PowerState::On}, {"off", PowerState::Off}, {"cycle", PowerState::Cycling}};
    const QHash<QByteArray, BmcOperation> orders{{"reset", BmcOperation::Reset},
                                                 {"soft", BmcOperation::SoftOff},
                                                 {"identify", BmcOperation::Identify}};
    return states.contains(action) ? client.setPower(states[action]) : client.order(orders[action]);
}
} // namespace

class TstRedfishVendors : public QObject
{
    Q_OBJECT
private slots:
    void eachPowerActionRunsOnceAndLogsOut_data()
    {
        QTest::addColumn<int>("vendor");
        QTest::addColumn<RedfishRoute>("route");
        for (int i = 0; i < int(std::size(vendors)); ++i) {
            QTest::addRow("%s", vendors[i].name) << i << RedfishRoute::Direct;
            QTest::addRow("%s through a node", vendors[i].name) << i << RedfishRoute::ThroughNode;
        }
    }
    void eachPowerActionRunsOnceAndLogsOut()
    {
        QFETCH(int, vendor);
        QFETCH(RedfishRoute, route);
        for (const PowerCase &one : powerCases) {
            VendorBmc bmc(vendors[vendor]);
            bmc.isOn = one.startsOn;
            auto client = redfishClientOf(bmc, route);
            const Expected<void> result = awaitRedfishResult(start(*client, one.action));
            QCOMPARE(result ? QString() : logText(result.error().what), QString());
            QCOMPARE(bmc.effects.join(u' '), QString::fromLatin1(one.effects));
            client.reset();
            QTRY_VERIFY_WITH_TIMEOUT(bmc.sessions.isEmpty(), 30'000);
        }
    }

    void aServerThatCannotBePoweredOnIsNotCycled()
    {
        VendorBmc bmc({"", "1", "ForceOff", 0});
        const auto client = redfishClientOf(bmc, RedfishRoute::Direct);
        QVERIFY(failsWith(awaitRedfishResult(client->setPower(PowerState::Cycling)),
                          ErrorKind::Refused, "does not offer"));
        QVERIFY(bmc.effects.isEmpty());
    }
};

BINOME_TEST(TstRedfishVendors)
#include "tst_redfishvendors.moc"
