# The evening that the page "Compare" draws in full.
lead: {formation: iraq-2021, date: 2022-02-06}
