# The regions of the world by the United Nations' standard M49, as the Unicode CLDR has them.
# A part of a country, such as GB-NIR, stands with its country, and the European Union with its seats.
regions:
  Africa:
    Eastern Africa: [BDI, COM, DJI, ERI, ETH, KEN, MDG, MOZ, MUS, MWI, RWA, SOM, SSD, SYC, TZA, UGA, ZMB, ZWE]
    Middle Africa: [AGO, CAF, CMR, COD, COG, GAB, GNQ, STP, TCD]
    Northern Africa: [DZA, EGY, LBY, MAR, SDN, TUN]
    Southern Africa: [BWA, LSO, NAM, SWZ, ZAF]
    Western Africa: [BEN, BFA, CIV, CPV, GHA, GIN, GMB, GNB, LBR, MLI, MRT, NER, NGA, SEN, SLE, TGO]
  Americas:
    Caribbean: [ATG, BHS, BRB, CUB, DMA, DOM, GRD, HTI, JAM, KNA, LCA, TTO, VCT]
    Central America: [BLZ, CRI, GTM, HND, MEX, NIC, PAN, SLV]
    Northern America: [CAN, USA]
    South America: [ARG, BOL, BRA, CHL, COL, ECU, GUY, PER, PRY, SUR, URY, VEN]
  Asia:
    Central Asia: [KAZ, KGZ, TJK, TKM, UZB]
    Eastern Asia: [CHN, JPN, KOR, MNG, PRK, TWN]
    Southeast Asia: [BRN, IDN, KHM, LAO, MMR, MYS, PHL, SGP, THA, TLS, VNM]
    Southern Asia: [AFG, BGD, BTN, IND, IRN, LKA, MDV, NPL, PAK]
    Western Asia: [ARE, ARM, AZE, BHR, CYP, GEO, IRQ, ISR, JOR, KWT, LBN, OMN, PSE, QAT, SAU, SYR, TUR, YEM]
  Europe:
    Eastern Europe: [BGR, BLR, CZE, HUN, MDA, POL, ROU, RUS, SVK, UKR]
    Northern Europe: [DNK, EST, FIN, GBR, IRL, ISL, LTU, LVA, NOR, SWE]
    Southern Europe: [ALB, AND, BIH, ESP, GRC, HRV, ITA, MKD, MLT, MNE, PRT, SMR, SRB, SVN, VAT, XKX]
    Western Europe: [AUT, BEL, CHE, DEU, EUU, FRA, LIE, LUX, MCO, NLD]
  Oceania:
    Australasia: [AUS, NZL]
    Melanesia: [FJI, PNG, SLB, VUT]
    Micronesia: [FSM, KIR, MHL, NRU, PLW]
    Polynesia: [TON, TUV, WSM]
# The first and the last day of membership; until 1993, of the European Economic Community.
# Source: European Union, https://europa.eu/european-union/about-eu/countries_en
eu:
  AUT: [1995-01-01]
  BEL: [1958-01-01]
  BGR: [2007-01-01]
  CYP: [2004-05-01]
  CZE: [2004-05-01]
  DEU: [1958-01-01]
  DNK: [1973-01-01]
  ESP: [1986-01-01]
  EST: [2004-05-01]
  FIN: [1995-01-01]
  FRA: [1958-01-01]
  GBR: [1973-01-01, 2020-01-31]
  GRC: [1981-01-01]
  HRV: [2013-07-01]
  HUN: [2004-05-01]
  IRL: [1973-01-01]
  ITA: [1958-01-01]
  LTU: [2004-05-01]
  LUX: [1958-01-01]
  LVA: [2004-05-01]
  MLT: [2004-05-01]
  NLD: [1958-01-01]
  POL: [2004-05-01]
  PRT: [1986-01-01]
  ROU: [2007-01-01]
  SVK: [2004-05-01]
  SVN: [2004-05-01]
  SWE: [1995-01-01]
# Other groups that `--region` takes, with today's members for any day.
groups:
  Baltics: [EST, LTU, LVA]
  G7: [CAN, DEU, FRA, GBR, ITA, JPN, USA]
  Nordics: [DNK, FIN, ISL, NOR, SWE]
  Visegrad: [CZE, HUN, POL, SVK]
