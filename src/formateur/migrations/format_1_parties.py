"""The parties of format 1 whose id today's record does not have, or gives to another party."""

# By polity and old id: today's id, or the name of what the record does not list as a party.
FORMER_IDS = {
    "france": {"ensemble": "ens", "regionalists": "Regionalists"},
    "germany": {"union": "cdu_csu"},
    "iraq": {"others": "Smaller lists"},
    "ireland": {"indireland": "ii"},
    "israel": {"joint": "joint_list"},
    "italy": {"centrodestra": "Centre-right list"},
    "lebanon": {
        "ahbash": "Al-Ahbash",
        "arf": "tashnag",
        "nbp": "National Banner Party",
        "nlp": "National Liberal Party",
        "others": "Smaller parties",
        "taqaddom": "Taqaddom",
        "watan": "Project Watan",
    },
    "pakistan": {"juif": "jui", "mqmp": "mqm"},
    "serbia": {"studlist": "students"},
    "thailand": {"trp": "ptrp"},
}


def todays_party(polity_id: str, old_id: str) -> str:
    """Return the id or name by which today's record finds a party of format 1.

    Examples
    --------
    >>> todays_party("germany", "union"), todays_party("germany", "spd")
    ('cdu_csu', 'spd')
    """
    return FORMER_IDS.get(polity_id, {}).get(old_id, old_id)
