// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologyscene.h"

#include "core/model/facts/freshfacts.h"
#include "gui/inspector/topologylinks.h"
#include "gui/topology/linkrouting.h"

#include <QGraphicsSceneMouseEvent>
#include <QGraphicsSimpleTextItem>

#include <algorithm>
#include <utility>

namespace Gui
{
namespace
{
constexpr qreal partsColumn = PartItem::widest + 16;
constexpr qreal partHeight = 60; // with one row of machines

// A click on an item can open the inspector, and the smaller layout can then drop that item.
void removeLater(QGraphicsObject *item)
{
    item->hide();
    item->deleteLater();
}

// Removes, updates and adds items so that there is one for each of the facts.
template <typename Key, typename Item, typename Facts, typename Add>
void syncItems(QHash<Key, Item *> &items, const QList<Facts> &all, Key Facts::*key, const Add &add)
{
    for (const Key &known : items.keys()) {
        if (std::none_of(all.cbegin(), all.cend(), [&](const Facts &f) { return f.*key == known; }))
            removeLater(items.take(known));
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
    : QGraphicsScene(parent), m_theme(theme.unscaled()), m_textScale(theme.textScale())
{
    setItemIndexMethod(NoIndex); // a dozen items, some of which move
    connect(&theme, &Theme::changed, this, &TopologyScene::restyle);
}

bool TopologyScene::show(const ClusterView &view, const ClusterSource &source)
{
    QList<CardFacts> cards = allCards(view, source);
    for (CardFacts &card : cards) {
        if (card.kind == Core::MachineKind::Node)
            card.gauges = m_gauges.update(Core::machineOf(*view.snapshot, card.name), source);
    }
    return show(cards, topologyLinks(view));
}

bool TopologyScene::show(const QList<CardFacts> &cards, const QList<LinkFacts> &links)
{
    QList<CardFacts> newCards = cards;
    for (CardFacts &card : newCards) {
        card.action = buttonOf(machineSubject(card.name), ButtonRole::Action);
        card.fault = buttonOf(machineSubject(card.name), ButtonRole::Fault);
    }
    QList<LinkFacts> newLinks = links;
    for (LinkFacts &link : newLinks)
        link.fault = buttonOf(link.subject, ButtonRole::Fault);
    if (newCards == m_cards && newLinks == m_links)
        return false;
    m_cards = newCards;
    m_links = newLinks;
    syncItems(m_nodeItems, m_cards, &CardFacts::name,
              [this](const CardFacts &facts) { addCard(facts); });
    place();
    emit cardsChanged();
    return true;
}

void TopologyScene::setButtons(const QList<TopologyButton> &buttons)
{
    if (std::exchange(m_buttons, buttons) != m_buttons)
        show(m_cards, m_links);
}

ButtonFacts TopologyScene::buttonOf(const Subject &subject, ButtonRole role) const
{
    for (const TopologyButton &button : m_buttons) {
        if (button.role == role && button.subject == subject)
            return button.facts;
    }
    return {};
}

void TopologyScene::setViewportSize(const QSizeF &room)
{
    if (std::exchange(m_room, room) != room)
        place();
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

void TopologyScene::setCardOffsets(const QMap<Core::NodeName, QPointF> &moved)
{
    m_moved = moved;
    place();
}

void TopologyScene::addCard(const CardFacts &facts)
{
    auto *item = new NodeItem(m_theme, facts);
    if (m_caching) // a card is repainted only when its facts change
        item->setCacheMode(QGraphicsItem::DeviceCoordinateCache);
    addItem(item);
    item->setSelectedSubject(m_selected);
    m_nodeItems.insert(facts.name, item);
    connect(item, &NodeItem::picked, this, &TopologyScene::picked);
    connect(item, &NodeItem::opened, this, &TopologyScene::opened);
    connect(item, &NodeItem::chipDragged, this,
            [this, item](int guest, const QPointF &position) { dragChip(*item, guest, position); });
    connect(item, &NodeItem::chipDropped, this,
            [this, item](int guest, const QPointF &position) { dropChip(*item, guest, position); });
    connect(item, &NodeItem::dragged, this, [this, name = facts.name] { cardDragged(name); });
    for (const ButtonRole role : {ButtonRole::Action, ButtonRole::Fault})
        connect(&item->button(role), &ButtonItem::clicked, this, [this, role, name = facts.name] {
            emit buttonClicked(machineSubject(name), role);
        });
}

void TopologyScene::addLink(const LinkFacts &facts)
{
    auto *item = new LinkItem(m_theme, facts);
    addItem(item);
    item->setSelectedSubject(m_selected);
    m_linkItems.insert(facts.key, item);
    connect(item, &LinkItem::picked, this, &TopologyScene::picked);
    connect(item, &LinkItem::opened, this, &TopologyScene::opened);
    connect(&item->faultButton(), &ButtonItem::clicked, this, [this, item] {
        emit buttonClicked(Subject(item->facts().subject), ButtonRole::Fault);
    });
}

QList<LinkItem *> TopologyScene::linkItems() const
{
    QList<LinkItem *> items;
    for (const LinkFacts &link : m_layout.drawn)
        items << m_linkItems.value(link.key);
    return items;
}

QList<ButtonItem *> TopologyScene::visibleButtons() const
{
    QList<ButtonItem *> items;
    for (const CardFacts &card : m_cards) {
        const NodeItem *item = nodeItem(card.name);
        items << &item->button(ButtonRole::Action) << &item->button(ButtonRole::Fault);
    }
    for (const LinkItem *link : linkItems())
        items << &link->faultButton();
    items.removeIf([](const ButtonItem *item) { return !item->isVisible(); });
    return items;
}

void TopologyScene::mousePressEvent(QGraphicsSceneMouseEvent *event)
{
    QGraphicsScene::mousePressEvent(event);
    if (event->button() == Qt::LeftButton && !event->isAccepted())
        emit picked({});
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

void TopologyScene::showDragLabel(const QString &labelText, const QPointF &position)
{
    if (!m_dragLabel) {
        m_dragLabel = addSimpleText(QString());
        m_dragLabel->setZValue(1000);
        m_dragLabel->setBrush(m_theme.colors().text);
    }
    m_dragLabel->setText(labelText);
    m_dragLabel->setPos(position + QPointF(12, 12));
}

void TopologyScene::endDrag()
{
    delete std::exchange(m_dragLabel, nullptr);
}

void TopologyScene::dragChip(const NodeItem &from, int guest, const QPointF &position)
{
    const QList<ChipFacts> &chips = from.facts().chips;
    const auto chip = std::ranges::find(chips, guest, &ChipFacts::id);
    QString text = chip == chips.end() ? QString::number(guest) : chip->text;
    if (const CardFacts *card = nodeAt(position); card && card->name != from.facts().name)
        text += QStringLiteral(" → ") + card->name.text();
    showDragLabel(text, position);
}

void TopologyScene::dropChip(const NodeItem &from, int guest, const QPointF &position)
{
    endDrag();
    const CardFacts *card = nodeAt(position);
    if (card && card->name != from.facts().name)
        emit guestDropped(guest, Core::NodeName(card->name));
}

void TopologyScene::place()
{
    QSizeF room = m_room;
    if (usesSidePartsColumn())
        room.rwidth() -= partsColumn;
    else
        room.rheight() -= placeParts({}).height();
    m_layout = topologyLayout(m_cards, m_links, room, m_moved);
    for (auto card = m_layout.cards.cbegin(); card != m_layout.cards.cend(); ++card) {
        NodeItem *item = m_nodeItems.value(card.key());
        item->setSize(card->size());
        item->setPos(card->topLeft());
    }
    syncItems(m_linkItems, m_layout.drawn, &LinkFacts::key,
              [this](const LinkFacts &facts) { addLink(facts); });
    placeLinks();
    const QRectF &machines = m_layout.bounds;
    const QRectF parts = placeParts(usesSidePartsColumn() ? machines.topRight() + QPointF(0, 16)
                                                          : machines.bottomLeft() + QPointF(12, 0));
    setSceneRect(machines | parts);
}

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
    place();
}

PartItem *TopologyScene::partItem(const Core::Part &part) const
{
    const auto item = std::find_if(
        m_partItems.cbegin(), m_partItems.cend(),
        [&part](const PartItem *candidate) { return candidate->facts().part == part; });
    return item == m_partItems.cend() ? nullptr : *item;
}

// Depends on the width only, so that the parts stay in place when the cards grow.
bool TopologyScene::usesSidePartsColumn() const
{
    return !m_partItems.isEmpty() && m_room.width() >= 1000;
}

// Places the parts in a column or in rows. Each gets the width of the widest one, so that dropping
// a machine on a part does not move the others.
QRectF TopologyScene::placeParts(const QPointF &origin)
{
    const qreal right = origin.x() + (usesSidePartsColumn() ? 0 : m_room.width() - 24);
    QPointF next = origin;
    QRectF bounds;
    for (PartItem *item : std::as_const(m_partItems)) {
        const qreal width = std::max(item->size().width(), PartItem::widest);
        if (next != origin && next.x() + item->size().width() > right)
            next = {origin.x(), bounds.bottom()};
        item->setPos(next);
        next.rx() += width + 8;
        const QSizeF size
            = usesSidePartsColumn() ? item->size().expandedTo({width, partHeight}) : item->size();
        bounds |= QRectF(item->pos(), size).adjusted(0, 0, 12, 8);
    }
    return bounds;
}

void TopologyScene::placeLinks()
{
    for (auto link = m_layout.links.cbegin(); link != m_layout.links.cend(); ++link)
        m_linkItems.value(link.key())->setPlace(*link);
}

void TopologyScene::cardDragged(const Core::NodeName &name)
{
    const QPointF position = m_nodeItems.value(name)->pos();
    m_moved[name] = position - m_layout.origins.value(name);
    m_layout.cards[name].moveTopLeft(position);
    m_layout.links = routeTopologyLinks(m_layout.cards, m_layout.drawn);
    placeLinks();
}
} // namespace Gui
