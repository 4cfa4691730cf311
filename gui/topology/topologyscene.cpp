// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologyscene.h"

#include "gui/base/words.h"
#include "gui/topology/linkrouting.h"

#include <QGraphicsSimpleTextItem>
#include <QPainter>

#include <algorithm>

namespace Gui
{
namespace
{
// The items of what is gone go; the others tell its new facts.
template <typename Key, typename Item, typename Facts, typename Add>
void take(QHash<Key, Item *> &items, const QList<Facts> &all, Key Facts::*key, const Add &add)
{
    for (const Key &known : items.keys()) {
        if (std::none_of(all.cbegin(), all.cend(), [&](const Facts &f) { return f.*key == known; }))
            delete items.take(known);
    }
    for (const Facts &facts : all) {
        if (Item *item = items.value(facts.*key))
            item->setFacts(facts);
        else
            add(facts);
    }
}
} // namespace

TopologyScene::TopologyScene(const Theme &theme, QObject *parent)
    : QGraphicsScene(parent), m_theme(theme)
{
    setItemIndexMethod(NoIndex); // a dozen items, some of which move
    connect(&theme, &Theme::changed, this, &TopologyScene::restyle);
}

bool TopologyScene::show(const ClusterView &view, const ClusterSource &source)
{
    return show(allCards(view, source), allLinks(view));
}

bool TopologyScene::show(const QList<CardFacts> &cards, const QList<LinkFacts> &links)
{
    if (cards == m_cards && links == m_links)
        return false;
    if (cards.size() != m_cards.size())
        m_partsBeside.reset();
    m_cards = cards;
    m_links = links;
    takeFacts();
    place();
    return true;
}

void TopologyScene::setRoom(const QSizeF &room)
{
    if (room == m_room)
        return;
    m_room = room;
    m_partsBeside.reset();
    place();
    takeBounds();
}

void TopologyScene::setSelectedSubject(const Subject &subject)
{
    m_selected = subject;
    for (NodeItem *item : std::as_const(m_nodeItems))
        item->setSelectedSubject(subject);
    for (LinkItem *item : std::as_const(m_linkItems))
        item->setSelectedSubject(subject);
}

void TopologyScene::restyle()
{
    for (QGraphicsItem *item : items())
        item->update();
    update();
}

void TopologyScene::setCaching(bool caching)
{
    m_caching = caching;
    for (NodeItem *item : std::as_const(m_nodeItems))
        item->setCacheMode(caching ? QGraphicsItem::DeviceCoordinateCache : QGraphicsItem::NoCache);
}

void TopologyScene::setMoved(const QMap<Core::NodeName, QPointF> &moved)
{
    m_moved = moved;
    place();
}

void TopologyScene::addCard(const CardFacts &facts)
{
    auto *item = new NodeItem(m_theme, facts);
    if (m_caching) // a card is painted again only when its facts change
        item->setCacheMode(QGraphicsItem::DeviceCoordinateCache);
    addItem(item);
    item->setSelectedSubject(m_selected);
    m_nodeItems.insert(facts.name, item);
    connect(item, &NodeItem::picked, this, &TopologyScene::picked);
    connect(item, &NodeItem::opened, this, &TopologyScene::opened);
    connect(item, &NodeItem::chipCarried, this, [this, item](int guest, const QPointF &position) {
        carryChip(*item, guest, position);
    });
    connect(item, &NodeItem::chipDropped, this,
            [this, item](int guest, const QPointF &position) { dropChip(*item, guest, position); });
    connect(item, &NodeItem::dragged, this, [this, name = facts.name] { cardDragged(name); });
}

void TopologyScene::addLink(const LinkFacts &facts)
{
    auto *item = new LinkItem(m_theme, facts);
    addItem(item);
    item->setSelectedSubject(m_selected);
    m_linkItems.insert(facts.key, item);
    connect(item, &LinkItem::picked, this, &TopologyScene::picked);
    connect(item, &LinkItem::opened, this, &TopologyScene::opened);
}

const CardFacts *TopologyScene::nodeAt(const QPointF &position) const
{
    for (const CardFacts &card : m_cards) {
        if (card.kind == Core::MachineKind::Node
            && m_layout.cards.value(card.name).contains(position))
            return &card;
    }
    return nullptr;
}

void TopologyScene::carry(const QString &words, const QPointF &position)
{
    if (!m_carried) {
        m_carried = addSimpleText(QString());
        m_carried->setZValue(1000);
        m_carried->setBrush(m_theme.colors().text);
    }
    m_carried->setText(words);
    m_carried->setPos(position + QPointF(12, 12));
}

void TopologyScene::letGo()
{
    delete std::exchange(m_carried, nullptr);
}

// What is carried says where it would go, before it is let go.
void TopologyScene::carryChip(const NodeItem &from, int guest, const QPointF &position)
{
    const CardFacts *card = nodeAt(position);
    const bool other = card && card->name != from.facts().name;
    carry(other ? QStringLiteral("%1 → %2").arg(guest).arg(card->name.text())
                : QString::number(guest),
          position);
}

void TopologyScene::dropChip(const NodeItem &from, int guest, const QPointF &position)
{
    letGo();
    const CardFacts *card = nodeAt(position);
    if (card && card->name != from.facts().name)
        emit guestDropped(guest, card->name);
}

void TopologyScene::takeFacts()
{
    take(m_nodeItems, m_cards, &CardFacts::name,
         [this](const CardFacts &facts) { addCard(facts); });
    take(m_linkItems, m_links, &LinkFacts::key, [this](const LinkFacts &facts) { addLink(facts); });
}

void TopologyScene::place()
{
    const TopologyLayout layout = topologyLayout(m_cards, m_links, m_room, m_moved);
    if (layout == m_layout)
        return;
    const QRectF before = workstation();
    m_layout = layout;
    for (auto card = layout.cards.cbegin(); card != layout.cards.cend(); ++card) {
        NodeItem *item = m_nodeItems.value(card.key());
        item->setSize(card->size());
        item->setPos(card->topLeft());
    }
    placeLinks();
    if (const QRectF now = workstation(); now != before)
        update((before | now).adjusted(-2, -2, 2, 2));
    takeBounds();
}

// A few, which change when a person draws them.
void TopologyScene::showParts(const QList<PartFacts> &parts)
{
    const bool same = std::equal(
        parts.cbegin(), parts.cend(), m_partItems.cbegin(), m_partItems.cend(),
        [](const PartFacts &facts, const PartItem *item) { return facts == item->facts(); });
    if (same)
        return;
    qDeleteAll(std::exchange(m_partItems, {}));
    for (const PartFacts &facts : parts) {
        m_partItems << new PartItem(m_theme, facts);
        addItem(m_partItems.constLast());
    }
    takeBounds();
}

PartItem *TopologyScene::partItem(const Core::Part &part) const
{
    const auto item
        = std::find_if(m_partItems.cbegin(), m_partItems.cend(),
                       [&part](const PartItem *one) { return one->facts().part == part; });
    return item == m_partItems.cend() ? nullptr : *item;
}

// Where the view has room to spare there, so that the machines do not become smaller. Once for a
// room: the cards grow when something is supposed to fail, and whoever draws would lose his place.
bool TopologyScene::arePartsBeside()
{
    const QRectF &machines = m_layout.bounds;
    const qreal wanted = machines.height() * m_room.width() / std::max(1.0, m_room.height());
    const bool beside = machines.width() + PartItem::widest <= wanted;
    if (!m_partsBeside && !m_cards.isEmpty() && !m_partItems.isEmpty())
        m_partsBeside = beside;
    return m_partsBeside.value_or(beside);
}

// Beside the machines, or below in rows as wide as their picture. Each has the room of the widest:
// what is hung on one widens it, and moves no other.
QRectF TopologyScene::placeParts()
{
    const QRectF &machines = m_layout.bounds;
    const bool beside = arePartsBeside();
    const QPointF first
        = beside ? machines.topRight() + QPointF(0, 16) : machines.bottomLeft() + QPointF(16, 8);
    QPointF next = first;
    QRectF taken;
    for (PartItem *item : std::as_const(m_partItems)) {
        const qreal width = std::max(item->size().width(), PartItem::widest);
        if (next != first && (beside || next.x() + width > machines.right() - 16))
            next = {first.x(), taken.bottom()};
        item->setPos(next);
        next.rx() += width + 8;
        taken |= QRectF(item->pos(), item->size()).adjusted(0, 0, 16, 8);
    }
    return taken;
}

void TopologyScene::takeBounds()
{
    const QRectF bounds = m_layout.bounds | placeParts();
    if (bounds == sceneRect())
        return;
    setSceneRect(bounds);
    emit boundsChanged();
}

void TopologyScene::placeLinks()
{
    for (auto link = m_layout.links.cbegin(); link != m_layout.links.cend(); ++link)
        m_linkItems.value(link.key())->setPlace(*link);
}

void TopologyScene::cardDragged(const Core::NodeName &name)
{
    const QRectF before = m_layout.cards.value(name);
    const QRectF pill = workstation();
    const QPointF delta = m_nodeItems.value(name)->pos() - before.topLeft();
    m_moved[name] = m_moved.value(name) + delta;
    m_layout.cards[name].translate(delta);
    m_layout.links = routedLinks(m_layout.cards, m_links);
    placeLinks();
    update((pill | workstation()).adjusted(-2, -2, 2, 2));
}

QRectF TopologyScene::workstation() const
{
    for (const LinkFacts &link : m_links) {
        const auto place = m_layout.links.constFind(link.key);
        if (link.kind == Core::LinkKind::Ipmi && link.a.isEmpty() && place != m_layout.links.cend())
            return {m_layout.bounds.center().x() - 64, place->path.first().y() - 12, 128, 24};
    }
    return {};
}

void TopologyScene::drawForeground(QPainter *painter, const QRectF &exposed)
{
    const QRectF pill = workstation();
    if (!pill.intersects(exposed))
        return;
    const Tokens &c = m_theme.colors();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(c.border, 1));
    painter->setBrush(c.card);
    painter->drawRoundedRect(pill, 12, 12);
    painter->setPen(c.muted);
    painter->setFont(m_theme.font(TextSize::Small));
    painter->drawText(pill, Qt::AlignCenter, Words::observer(Core::Workstation()));
}
} // namespace Gui
