// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/redfishreader.h"

#include "core/base/whendone.h"
#include "core/bmc/redfishclient.h"
#include "core/bmc/redfishjson.h"
#include "core/diagnostics/redfishrecords.h"

#include <QJsonArray>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype maxRedfishRequests = 300;
constexpr qsizetype maxRedfishEntries = 1000;
constexpr qsizetype maxRedfishSensors = 512;

// Entries with the same time keep the reverse of their order in the log.
void keepNewest(QList<SelRecord> &events)
{
    std::stable_sort(events.begin(), events.end(),
                     [](const SelRecord &a, const SelRecord &b) { return a.at > b.at; });
    events.resize(std::min(events.size(), maxRedfishEntries));
}
} // namespace

RedfishReader::RedfishReader(RedfishClient &client) : m_client(&client)
{
}

void RedfishReader::start()
{
    whenDone(m_client->system(), this, [this](const Expected<QJsonObject> &system) {
        if (!system) {
            emit done(tl::unexpected(system.error()));
            return;
        }
        takeSystem(*system);
        advance();
    });
}

void RedfishReader::enqueue(const QByteArray &path, Handler handler)
{
    if (path.isEmpty() || m_requested.contains(path))
        return;
    if (m_requested.size() >= maxRedfishRequests) {
        m_report.trouble = Error{
            ErrorKind::Refused, Message::tr("The BMC has more records than Binôme reads"), {}};
        return;
    }
    m_requested.insert(path);
    m_queue.emplace_back(path, handler);
}

// A member is either a whole resource or only a link to one.
void RedfishReader::enqueueMembers(const QJsonObject &page, Handler pageHandler,
                                   Handler memberHandler)
{
    const QJsonArray members = page.value(u"Members").toArray();
    for (const QJsonValue member : members) {
        if (member.toObject().size() > 1)
            (this->*memberHandler)(member.toObject());
        else
            enqueue(redfishLink(member), memberHandler);
    }
    enqueue(nextPageOf(page), pageHandler);
}

void RedfishReader::advance()
{
    if (m_queue.empty())
        tryNextSources();
    if (!m_client)
        m_report.trouble = Error{ErrorKind::Stale, Message::tr("The BMC login has changed"), {}};
    if (m_queue.empty() || !m_client)
        return finish();
    const QByteArray path = m_queue.front().first;
    const Handler handler = m_queue.front().second;
    m_queue.pop_front();
    whenDone(m_client->resource(path), this,
             [this, handler](const Expected<QJsonObject> &resource) {
                 if (resource)
                     (this->*handler)(*resource);
                 else
                     m_report.trouble = resource.error();
                 if (!resource && resource.error().kind == ErrorKind::Unreachable)
                     return finish();
                 emit progressed(int(m_report.sensors.size()), int(m_report.events.size()));
                 advance();
             });
}

// enqueue() skips resources that were already read. The log comes first, because a Sensors
// collection can use up the requests.
void RedfishReader::tryNextSources()
{
    const auto tryIf = [this](bool isNeeded, const QByteArray &path, Handler handler) {
        if (isNeeded && m_queue.empty())
            enqueue(path, handler);
    };
    const auto link = [this](QStringView key) { return redfishLink(m_chassis.value(key)); };
    const bool needsEvents = m_report.events.isEmpty();
    for (const QByteArray &log : hardwareLogsAmong(m_logServices))
        tryIf(needsEvents, log, &RedfishReader::takeLogService);
    tryIf(needsEvents, link(u"LogServices"), &RedfishReader::takeLogServices);
    tryIf(!m_hasSupplies, link(u"PowerSubsystem"), &RedfishReader::takePowerSubsystem);
    tryIf(!m_hasThermalLines, link(u"ThermalSubsystem"), &RedfishReader::takeThermalSubsystem);
    tryIf(!m_hasThermalLines, link(u"Sensors"), &RedfishReader::takeSensors);
}

void RedfishReader::takeSystem(const QJsonObject &system)
{
    const QJsonValue links = system.value(u"Links");
    m_report.identity = identityOf(system);
    enqueue(redfishLink(links[u"Chassis"][0]), &RedfishReader::takeChassis);
    enqueue(redfishLink(system.value(u"LogServices")), &RedfishReader::takeLogServices);
    enqueue(redfishLink(links[u"ManagedBy"][0]), &RedfishReader::takeManager);
}

void RedfishReader::takeChassis(const QJsonObject &chassis)
{
    m_chassis = chassis;
    enqueue(redfishLink(chassis.value(u"Power")), &RedfishReader::takePower);
    enqueue(redfishLink(chassis.value(u"Thermal")), &RedfishReader::takeThermal);
}

void RedfishReader::takePower(const QJsonObject &power)
{
    const QJsonArray supplies = power.value(u"PowerSupplies").toArray();
    for (const QJsonValue supply : supplies)
        takeSupply(supply.toObject());
}

void RedfishReader::takePowerSubsystem(const QJsonObject &subsystem)
{
    enqueue(redfishLink(subsystem.value(u"PowerSupplies")), &RedfishReader::takeSupplies);
}

void RedfishReader::takeSupplies(const QJsonObject &page)
{
    enqueueMembers(page, &RedfishReader::takeSupplies, &RedfishReader::takeSupply);
}

void RedfishReader::takeSupply(const QJsonObject &supply)
{
    m_hasSupplies = true;
    if (m_report.sensors.size() < maxRedfishSensors)
        m_report.sensors << powerSupplyLine(supply);
}

void RedfishReader::takeThermal(const QJsonObject &thermal)
{
    addThermalLines(thermalLines(thermal));
}

void RedfishReader::takeThermalSubsystem(const QJsonObject &subsystem)
{
    enqueue(redfishLink(subsystem.value(u"ThermalMetrics")), &RedfishReader::takeThermalMetrics);
    enqueue(redfishLink(subsystem.value(u"Fans")), &RedfishReader::takeFans);
}

void RedfishReader::takeThermalMetrics(const QJsonObject &metrics)
{
    addThermalLines(thermalMetricLines(metrics));
}

void RedfishReader::takeFans(const QJsonObject &page)
{
    enqueueMembers(page, &RedfishReader::takeFans, &RedfishReader::takeFan);
}

void RedfishReader::takeFan(const QJsonObject &fanResource)
{
    addThermalLines(fanLines(fanResource));
}

void RedfishReader::takeSensors(const QJsonObject &page)
{
    enqueueMembers(page, &RedfishReader::takeSensors, &RedfishReader::takeSensor);
}

void RedfishReader::takeSensor(const QJsonObject &sensor)
{
    addThermalLines(sensorLines(sensor));
}

void RedfishReader::addThermalLines(const QList<SensorLine> &lines)
{
    m_hasThermalLines = m_hasThermalLines || !lines.isEmpty();
    m_report.sensors << lines.mid(0, maxRedfishSensors - m_report.sensors.size());
}

void RedfishReader::takeManager(const QJsonObject &manager)
{
    enqueue(redfishLink(manager.value(u"LogServices")), &RedfishReader::takeLogServices);
}

void RedfishReader::takeLogServices(const QJsonObject &page)
{
    const QJsonArray members = page.value(u"Members").toArray();
    for (const QJsonValue member : members)
        m_logServices << redfishLink(member);
    enqueue(nextPageOf(page), &RedfishReader::takeLogServices);
}

void RedfishReader::takeLogService(const QJsonObject &service)
{
    enqueue(redfishLink(service.value(u"Entries")), &RedfishReader::takeEntries);
}

void RedfishReader::takeEntries(const QJsonObject &page)
{
    m_report.eventsStored
        = std::max(m_report.eventsStored, page.value(u"Members@odata.count").toInt());
    enqueueMembers(page, &RedfishReader::takeEntries, &RedfishReader::takeEntry);
    keepNewest(m_report.events);
}

// Pages overlap when the log grows while it is read.
void RedfishReader::takeEntry(const QJsonObject &entry)
{
    const QByteArray path = redfishLink(entry);
    if (!path.isEmpty() && m_entryPaths.contains(path))
        return;
    m_entryPaths.insert(path);
    m_report.events.prepend(logEntryRecord(entry));
}

void RedfishReader::finish()
{
    m_report.eventsStored = std::max(m_report.eventsStored, int(m_report.events.size()));
    keepNewest(m_report.events);
    emit done(m_report);
}
} // namespace Core
