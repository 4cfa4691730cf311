// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/otherresourcefacts.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct OtherResourceText {
    Q_DECLARE_TR_FUNCTIONS(Gui::OtherResource)
};

QString kindText(Core::OtherResource::Kind kind)
{
    switch (kind) {
    case Core::OtherResource::Kind::Group:
        return OtherResourceText::tr("Group");
    case Core::OtherResource::Kind::Clone:
        return OtherResourceText::tr("Clone");
    case Core::OtherResource::Kind::FenceDevice:
        break;
    }
    return OtherResourceText::tr("Fence device");
}
} // namespace

// Never green: one active member does not prove that the others run.
InspectorFacts otherResourceFacts(const Core::OtherResource &resource)
{
    const QString nodes = resource.nodes.join(u", ");
    InspectorFacts facts;
    facts.title = resource.name;
    facts.note = kindText(resource.kind);
    facts.tone = Tone::Neutral;
    facts.badge = nodes.isEmpty() ? OtherResourceText::tr("stopped")
                                  : OtherResourceText::tr("active on %1").arg(nodes);
    if (resource.failed) {
        facts.tone = Tone::Bad;
        facts.badge = OtherResourceText::tr("failed");
    } else if (!resource.managed) {
        facts.tone = Tone::Warning;
        facts.badge = OtherResourceText::tr("unmanaged");
    }
    if (resource.members != QStringList{resource.name})
        facts.facts << Fact{OtherResourceText::tr("Members"), resource.members.join(u", ")};
    if (!nodes.isEmpty())
        facts.facts << Fact{OtherResourceText::tr("Nodes"), nodes};
    return facts;
}
} // namespace Gui
