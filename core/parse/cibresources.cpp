// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/cibresources.h"

#include "core/parse/serveraddress.h"
#include "core/parse/xmltext.h"

#include <QMultiMap>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool isCibTrue(const QString &value)
{
    return QStringList{u"true"_s, u"on"_s, u"yes"_s, u"y"_s, u"1"_s}.contains(value.toLower());
}

bool isMandatoryConstraint(const XmlText &xml)
{
    constexpr int infinity = 1'000'000;
    const QString score = xml.attribute("score");
    if (xml.name() == u"rsc_colocation")
        return score == u"INFINITY" || score == u"+INFINITY" || score.toInt() >= infinity;
    const QString action = xml.attribute("first-action");
    if (action == u"stop" || action == u"demote")
        return false;
    const QString kind = xml.attribute("kind");
    return kind.isEmpty() ? score != u"0" : kind == u"Mandatory";
}

class CibResourceReader
{
public:
    void read(const XmlText &xml)
    {
        static const QStringList kinds{u"primitive"_s, u"template"_s, u"group"_s,
                                       u"clone"_s,     u"master"_s,   u"bundle"_s};
        if (kinds.contains(xml.name()))
            addResource(xml, xml.idOfNearest(kinds));
        else if (xml.name() == u"nvpair")
            m_settings[xml.idOfNearest(kinds)].insert(xml.attribute("name"),
                                                      xml.attribute("value"));
        else if (xml.name() == u"rsc_colocation" || xml.name() == u"rsc_order")
            addConstraint(xml);
        else if (xml.name() == u"resource_set")
            beginSet(xml);
        else if (xml.name() == u"resource_ref")
            addSetMember(xml.readRequired("id"));
    }

    PacemakerConfig result(const QMultiMap<QString, QString> &disksByDomainFile) const
    {
        PacemakerConfig config = m_config;
        QStringList movingAddresses;
        for (auto it = config.resources.begin(); it != config.resources.end(); ++it) {
            const QMap<QString, QString> settings = settingsOf(it.key());
            if (it->agent.isEmpty())
                it->agent = m_config.resources.value(m_templates.value(it.key())).agent;
            it->needs = m_needs.value(it.key());
            it->needs.removeDuplicates();
            it->allowsMigration = isCibTrue(settings.value(u"allow-migrate"_s));
            it->drbdResource = settings.value(u"drbd_resource"_s);
            it->devices = disksByDomainFile.values(settings.value(u"config"_s));
            const QString device = settings.value(u"device"_s);
            if (device.startsWith(u"/dev/"))
                it->devices << device;
            else
                it->server = hostInAddress(settings.value(u"portal"_s, device));
            if (it->agent.startsWith(u"IPaddr"))
                movingAddresses << settings.value(u"ip"_s);
            if (it->parent.isEmpty())
                it->promotedMax
                    = settings.value(u"promoted-max"_s, settings.value(u"master-max"_s, u"1"_s))
                          .toInt();
        }
        // Such a server fails over by itself, and has its own prediction.
        for (ConfiguredResource &resource : config.resources) {
            if (movingAddresses.contains(resource.server))
                resource.server.clear();
        }
        return config;
    }

private:
    enum class Constraint : quint8 { Ignored, Colocation, Order };

    void addResource(const XmlText &xml, const QString &parent)
    {
        const QString id = xml.readRequired("id");
        m_config.resources.insert(id, {.parent = parent, .agent = xml.attribute("type")});
        m_templates.insert(id, xml.attribute("template"));
        if (xml.parent() == u"group" && m_previousResource != parent)
            m_needs[id] << m_previousResource;
        m_previousResource = id;
    }

    void addConstraint(const XmlText &xml)
    {
        const bool isOrder = xml.name() == u"rsc_order";
        m_set.clear();
        m_constraint = Constraint::Ignored;
        if (!isMandatoryConstraint(xml))
            return;
        m_constraint = isOrder ? Constraint::Order : Constraint::Colocation;
        if (const QString needed = xml.attribute(isOrder ? "first" : "with-rsc"); !needed.isEmpty())
            m_needs[xml.attribute(isOrder ? "then" : "rsc")] << needed;
    }

    void beginSet(const XmlText &xml)
    {
        if (xml.parent() != u"rsc_colocation" && xml.parent() != u"rsc_order")
            m_constraint = Constraint::Ignored;
        m_previousSet = std::exchange(m_set, {});
        m_isSequential = xml.boolAttribute("sequential").value_or(true);
    }

    // A member follows the one before it. Ordered sets do too, but a colocated set follows the
    // next.
    void addSetMember(const QString &id)
    {
        if (m_constraint == Constraint::Ignored)
            return;
        if (m_isSequential && !m_set.isEmpty())
            m_needs[id] << m_set.last();
        m_set << id;
        for (const QString &earlier : std::as_const(m_previousSet)) {
            if (m_constraint == Constraint::Order)
                m_needs[id] << earlier;
            else
                m_needs[earlier] << id;
        }
    }

    QMap<QString, QString> settingsOf(const QString &id) const
    {
        QMap<QString, QString> settings = m_settings.value(QString());
        for (const QString &owner :
             {m_config.resources.value(id).parent, m_templates.value(id), id}) {
            if (!owner.isEmpty())
                settings.insert(m_settings.value(owner));
        }
        return settings;
    }

    PacemakerConfig m_config;
    QMap<QString, QMap<QString, QString>> m_settings; // the defaults have an empty id
    QMap<QString, QString> m_templates;
    QMap<QString, QStringList> m_needs;
    QString m_previousResource;
    Constraint m_constraint = Constraint::Ignored;
    QStringList m_set;
    QStringList m_previousSet;
    bool m_isSequential = true;
};
} // namespace

PacemakerConfig readCibResources(QByteArrayView configuration, const QByteArray &domainDisks)
{
    CibResourceReader reader;
    for (XmlText xml(configuration); xml.next();)
        reader.read(xml);
    QMultiMap<QString, QString> disks;
    for (const QString &line : QString::fromUtf8(domainDisks).split(u'\n', Qt::SkipEmptyParts))
        disks.insert(line.section(u'\t', 0, 0), line.section(u'\t', 1));
    return reader.result(disks);
}
} // namespace Core
