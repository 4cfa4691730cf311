// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/cpumodels.h"

#include <QHash>
#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct CpuModelRow {
    const char *name;
    const char *base; // an earlier row
    const char *addedFlags;
};

// The x86-64 levels are those of PVE/QemuServer/CPUConfig.pm. The others are from QEMU's
// query-cpu-model-expansion, without the flags that KVM provides on every processor.
constexpr CpuModelRow cpuModelRows[] = {
    {"kvm64", "", ""},
    {"kvm32", "", ""},
    {"qemu64", "", ""},
    {"qemu32", "", ""},
    {"max", "", ""},
    {"x86-64-v2", "", "popcnt pni sse4_1 sse4_2 ssse3"},
    {"x86-64-v2-AES", "x86-64-v2", "aes"},
    {"x86-64-v3", "x86-64-v2-AES", "avx avx2 bmi1 bmi2 f16c fma abm movbe xsave"},
    {"x86-64-v4", "x86-64-v3", "avx512f avx512bw avx512cd avx512dq avx512vl"},
    {"Conroe", "", "pni ssse3"},
    {"Penryn", "Conroe", "sse4_1"},
    {"Nehalem", "x86-64-v2", ""},
    {"Westmere", "Nehalem", "aes pclmulqdq"},
    {"SandyBridge", "Westmere", "avx rdtscp xsave xsaveopt"},
    {"IvyBridge", "SandyBridge", "erms f16c fsgsbase rdrand smep"},
    {"Haswell", "IvyBridge", "abm avx2 bmi1 bmi2 fma hle invpcid movbe pcid rtm"},
    {"Broadwell", "Haswell", "3dnowprefetch adx rdseed smap"},
    {"Skylake-Client", "Broadwell", "xgetbv1 xsavec"},
    {"Skylake-Server", "Skylake-Client",
     "avx512f avx512bw avx512cd avx512dq avx512vl clflushopt clwb pdpe1gb pku"},
    {"Cascadelake-Server", "Skylake-Server", "avx512_vnni ibrs ssbd"},
    {"Icelake-Server", "Cascadelake-Server",
     "avx512_vpopcntdq avx512_bitalg avx512vbmi avx512_vbmi2 gfni la57 vaes vpclmulqdq wbnoinvd"},
    {"Opteron_G3", "", "abm misalignsse popcnt rdtscp sse4a"},
    {"Opteron_G4", "Opteron_G3",
     "3dnowprefetch aes avx fma4 pclmulqdq pdpe1gb sse4_1 sse4_2 ssse3 xop xsave"},
    {"Opteron_G5", "Opteron_G4", "f16c fma tbm"},
    {"EPYC", "x86-64-v3",
     "3dnowprefetch adx clflushopt cr8_legacy fsgsbase fxsr_opt misalignsse mmxext osvw pclmulqdq "
     "pdpe1gb rdrand rdseed rdtscp sha_ni smap smep sse4a xgetbv1 xsavec xsaveopt"},
    {"EPYC-Rome", "EPYC",
     "clwb clzero ibpb perfctr_core rdpid stibp umip wbnoinvd xsaveerptr xsaves"},
    {"EPYC-Milan", "EPYC-Rome", "erms fsrm ibrs invpcid pcid pku ssbd"},
};

const QHash<QString, QStringList> &flagsByCpuModel()
{
    static const QHash<QString, QStringList> models = [] {
        QHash<QString, QStringList> expanded;
        for (const CpuModelRow &row : cpuModelRows)
            expanded.insert(
                QString::fromLatin1(row.name),
                expanded.value(QString::fromLatin1(row.base))
                    + QString::fromLatin1(row.addedFlags).split(u' ', Qt::SkipEmptyParts));
        return expanded;
    }();
    return models;
}

CpuRequirement requirementOfModel(const QString &model)
{
    static const QRegularExpression variant(u"-(noTSX|IBRS|IBPB)"_s);
    static const QRegularExpression version(uR"(-v\d+$)"_s);
    static const QRegularExpression withAvx512(
        u"^(Cooperlake|Icelake|SapphireRapids|GraniteRapids|EPYC-Genoa|EPYC-Turin)"_s);
    const QHash<QString, QStringList> &models = flagsByCpuModel();
    QString base = QString(model).remove(variant);
    if (!models.contains(base)) {
        // A numbered version adds and removes flags, but keeps the instruction sets.
        QStringList flags
            = models.value(model.contains(withAvx512) ? u"x86-64-v4"_s : base.remove(version));
        flags.removeIf([](const QString &flag) { return !isAlwaysListedFlag(flag); });
        return {.flags = flags};
    }
    QStringList flags = models.value(base);
    if (model.contains(u"-noTSX"))
        flags.removeIf([](const QString &flag) { return flag == u"hle" || flag == u"rtm"; });
    if (model.contains(u"-IBRS"))
        flags << u"ibrs"_s;
    if (model.contains(u"-IBPB"))
        flags << u"ibpb"_s;
    return {.flags = flags, .isComplete = true};
}

QString kernelNameOfFlag(QString flag)
{
    return flag == u"spec-ctrl" ? u"ibrs"_s : flag.replace(u'-', u'_').replace(u'.', u'_');
}
} // namespace

CpuRequirement cpuRequirementOf(const QString &model, const QStringList &changes)
{
    CpuRequirement required = requirementOfModel(model);
    for (const QString &change : changes) {
        const QString flag = kernelNameOfFlag(change.mid(1));
        required.flags.removeAll(flag);
        const bool worksEverywhere
            = flag.startsWith(u"kvm") || flag == u"hv_tlbflush" || flag == u"nested_virt";
        if (change.startsWith(u'+') && !worksEverywhere)
            required.flags << flag;
    }
    return required;
}

bool isAlwaysListedFlag(const QString &flag)
{
    return flagsByCpuModel().value(u"x86-64-v4"_s).contains(flag) || flag == u"sse4a";
}
} // namespace Core
