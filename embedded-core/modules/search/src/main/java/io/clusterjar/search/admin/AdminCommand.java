package io.clusterjar.search.admin;

import io.clusterjar.engine.command.CommandDefinition;

/** The commands of {@link AdminCommands}. */
enum AdminCommand implements CommandDefinition {
    FT_CREATE,
    FT__CREATEIFNX,
    _FT__CREATEIFNX,
    FT_ALTER,
    FT__ALTERIFNX,
    _FT__ALTERIFNX,
    FT_DROPINDEX,
    FT__DROPINDEXIFX,
    _FT__DROPINDEXIFX,
    FT_DROP,
    FT__DROPIFX,
    FT_ALIASADD,
    FT__ALIASADDIFNX,
    _FT__ALIASADDIFNX,
    FT_ALIASUPDATE,
    _FT_ALIASUPDATE,
    FT_ALIASDEL,
    FT__ALIASDELIFX,
    _FT__ALIASDELIFX,
    FT_INFO,
    FT__LIST,
    FT_TAGVALS,
    FT_CONFIG,
    _FT_CONFIG,
    _FT_DEBUG,
    FT_GET,
    FT_MGET,
    FT_ADD,
    FT_DEL,
    _FT_SAFEADD,
    SEARCH_CLUSTERSET,
    SEARCH_CLUSTERINFO,
    SEARCH_CLUSTERREFRESH
}
