// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "render/files.h"

#include <set>
#include <string>

namespace Lab
{

// Keeps the files below one machine's root in sync with the simulation. Each file is replaced
// atomically by a rename. Obsolete files are removed, along with the folders they leave empty.
class FileTree
{
public:
    explicit FileTree(std::string root) : m_root(std::move(root)) { }

    // Returns false and sets errno if a write fails. The next call retries it.
    bool update(const Files &wanted);
    // Reports how another process has changed the file since it was last written or checked here.
    enum class Edit { None, Written, Removed };
    Edit detectEdit(const std::string &path, std::string &content);

private:
    bool appendToLogFile(const std::string &path, const std::string &before,
                         const std::string &content);
    bool write(const std::string &path, const std::string &content);
    void remove(const std::string &path);

    std::string m_root;
    Files m_written;
};

// Removes a lab's folder recursively without following links. It holds one descriptor at a time, so
// it works when few are left. The file `running` goes last: it identifies the folder as a lab's, so
// the next start can finish an interrupted removal.
void removeLabFolder(const std::string &folder);
bool makeFolders(const std::string &path, bool forFile);
// Writes the file atomically.
bool writeAtomically(const std::string &path, const std::string &content, unsigned mode = 0600);

} // namespace Lab
