// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sites/siteshell.h"

#include "tests/place.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QProcess>

#include <stdexcept>

namespace Sites
{
using namespace Qt::StringLiterals;

namespace
{
void writeWhole(const QString &path, const QByteArray &text)
{
    QFile file(path + u".new"_s);
    QFile::remove(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size() || !file.rename(path))
        throw std::runtime_error("cannot write " + path.toStdString());
}
} // namespace

QString SiteShell::fetchTools()
{
    QProcess process;
    process.start(u"bash"_s,
                  {Testing::source(u"tests/sites/withpacemaker.sh"_s), u"env"_s, u"-0"_s});
    process.waitForFinished(-1);
    const QString output = QString::fromLocal8Bit(QByteArrayView(process.readAllStandardOutput()));
    if (process.exitCode() != 0)
        return u"Pacemaker's tools are unavailable: "_s + output
            + QString::fromLocal8Bit(process.readAllStandardError());
    for (const QString &line : output.split(QChar::Null, Qt::SkipEmptyParts))
        m_environment.insert(line.section(u'=', 0, 0), line.section(u'=', 1));
    m_environment.insert(u"LC_ALL"_s, u"C"_s);
    m_environment.insert(u"CIB_file"_s, m_folder.filePath(u"cib.xml"_s));
    m_environment.insert(u"CIB_shadow_dir"_s, m_folder.path());
    // The fencer needs a cluster. Each generated node has one device, which its peer may use.
    const QString fencer = m_folder.filePath(u"stonith_admin"_s);
    writeWhole(fencer,
               "#!/bin/sh\ngrep -q \"\\\"fence-$2\\\"\" \"$CIB_file\" && echo \"fence-$2\"\n:\n");
    QFile::setPermissions(fencer, QFile::ReadOwner | QFile::ExeOwner);
    m_environment.insert(u"PATH"_s, m_folder.path() + u':' + m_environment.value(u"PATH"_s));
    // The fencer probe asks for the address of the node's BMC.
    QFile::link(u"/bin/true"_s, m_folder.filePath(u"ipmitool"_s));
    return {};
}

QByteArray SiteShell::run(const QByteArray &script, const QString &cib) const
{
    const QString cache = qEnvironmentVariable("BINOME_SITE_CACHE");
    const QByteArray key
        = QCryptographicHash::hash(script + cib.toUtf8(), QCryptographicHash::Sha256).toHex();
    QFile cached(cache + u'/' + QString::fromLatin1(key));
    if (!cache.isEmpty() && cached.open(QIODevice::ReadOnly))
        return cached.readAll();
    writeWhole(m_environment.value(u"CIB_file"_s), cib.toUtf8());
    QProcess process;
    process.setProcessEnvironment(m_environment);
    process.setWorkingDirectory(m_folder.path());
    process.start(u"sh"_s, {u"-c"_s, QString::fromUtf8(script)});
    if (!process.waitForFinished(120'000) || process.exitStatus() != QProcess::NormalExit
        || process.exitCode() != 0)
        throw std::runtime_error((script + '\n' + process.readAllStandardError()).toStdString());
    const QByteArray output = process.readAllStandardOutput();
    if (!cache.isEmpty() && QDir().mkpath(cache))
        writeWhole(cached.fileName(), output);
    return output;
}
} // namespace Sites
