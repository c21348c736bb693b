# Pakistan, March and April 2022: the vote of no confidence against Imran Khan, the ruling that threw it out, the judgment that
# brought it back, and the election of Shehbaz Sharif.
# The house as Geo counted it on 30 March: 341 of 342. MMA's fifteen include one member of Jamaat-e-Islami who went his own
# way; PML-Q and BAP were split, four to one each way, and stand here as two actors each.
# Rebels of PTI, 13 declared and 22 at a meeting of the opposition, were not needed and did not vote.
format: 2
formation: pakistan-2022
title: Pakistan, the vote of no confidence of April 2022
grade: A
grade_why: the two counts were read out in the house; the stances of the parties are those of a count by name that three media give alike
constitution: pakistan-1973
begins: 2022-03-08
until: 2022-04-11
seating: [anp, ppp, bnpm, pmln, pmlq, mqm, bap_jalal, pti, gda, mma]   # from left to right, or side by side with those they are near to
parties:
  pti: {leader: Imran Khan}
  pmln: {leader: Shehbaz Sharif}
  ppp: {leader: Bilawal Bhutto Zardari}
  mma: {leader: Fazlur Rehman}
  ji: {leader: Siraj-ul-Haq}
  mqm: {leader: Khalid Maqbool Siddiqui}
  pmlq: {leader: Pervaiz Elahi}
  pmlq_against: {}
  bap_jalal: {}
  bap: {leader: Khalid Magsi}
  bnpm: {leader: Akhtar Mengal}
  gda: {}
  aml: {leader: Sheikh Rasheed}
  anp: {leader: Asfandyar Wali Khan}
  jwp: {leader: Shahzain Bugti}
  independents: {}
people:
  khan: {}
  qaiser: {name: Asad Qaiser, pronoun: he, aliases: [Asad Qaisar], party: pti}
  suri: {name: Qasim Suri, pronoun: he, party: pti}
  shehbaz: {}
  qureshi: {name: Shah Mahmood Qureshi, pronoun: he, party: pti}
holders: {speaker: qaiser, deputy_speaker: suri}
events:
  - date: 2022-03-08
    announces: {step: motions.no_confidence}
    note: filed by the opposition
    sources: [briardforce-2022, grokipedia-2022]
  - date: 2022-03-08
    cabinet: {parties: [pmlq_against, bap_jalal], do: support}
    observed: true
    note: they are still with the government, which has 177 without independents
    sources: [indianexpress-numbers]
  - date: 2022-03-17
    id: revolt
    dispute:
      between: [pti]
      over: person
      about: the revolt against Imran Khan
      says: about 24 lawmakers of Imran Khan's PTI, by their own count, have revolted and threaten to vote against him
    sources: [dailypakistan-2022-03-17, asianlite-2022-03-17, indiatoday-2022-03-18]
  - date: 2022-03-17
    commits:
      id: pti-rebels
      by: [pti]
      members: 24
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      firmness: preference
      depth: vote
    confidence: medium
    note: the figure is the rebels' own; a journalist counted 20 at their refuge. They say that they will vote by their conscience, which is taken as less than a pledge
    sources: [dailypakistan-2022-03-17, asianlite-2022-03-17, indiatoday-2022-03-18]
  - date: 2022-03-30
    settles: revolt
    basis: inferred
    note: the opposition now has its majority without the rebels
    sources: [thenews-2022-03-30]
  - date: 2022-03-30
    lifts: {id: pti-rebels}
    basis: inferred
    note: the day's count by name takes the place of the rebels' own figure
    sources: [geo-2022-03-30]
  - date: 2022-03-30
    cabinet: {parties: [pmlq_against, jwp], do: withdraw}
    observed: true
    sources: [geo-2022-03-30]
  - date: 2022-03-30
    cabinet: {parties: [mqm], do: leave}
    note: its two ministers resign; the government is left with 164 of 341
    sources: [thenews-2022-03-30, propakistani-2022-03-30]
  - date: 2022-03-30
    commits: {id: mqm-against, by: mqm, refuses: {office: prime_minister, candidate: khan}, depth: vote, firmness: pledge, says: sides with the opposition under a signed agreement}
    sources: [thenews-2022-03-30, pakistantoday-2022-03-30]
  - date: 2022-03-30
    commits:
      id: pmln-refuses-khan
      by: [pmln]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [thenews-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: ppp-refuses-khan
      by: [ppp]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [thenews-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: mma-refuses-khan
      by: [mma]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    note: the member of Jamaat-e-Islami apart
    sources: [thenews-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: bnpm-refuses-khan
      by: [bnpm]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [thenews-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: anp-refuses-khan
      by: [anp]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [thenews-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: jwp-refuses-khan
      by: [jwp]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [thenews-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: bap-refuses-khan
      by: [bap]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [indiatoday-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: pmlq-against-refuses-khan
      by: [pmlq_against]
      refuses: {candidate: [khan], office: prime_minister}
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    sources: [indiatoday-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: independents-refuses-khan
      by: [independents]
      refuses: {candidate: [khan], office: prime_minister}
      except: 1
      basis: reported
      says: counted with the opposition for the vote
      depth: vote
    note: one of the four, Ali Wazir, is not counted by the second source
    sources: [indiatoday-2022-03-30, geo-2022-03-30]
  - date: 2022-03-30
    commits:
      id: pti-backs-khan
      by: [pti]
      backs: {candidate: [khan], office: prime_minister}
      except: 13
      basis: reported
      depth: vote
    note: thirteen of its members have declared against him; the opposition does without them
    sources: [geo-2022-03-30]
  - date: 2022-03-30
    calls: {step: motions.no_confidence, sitting: 2022-04-03}
    sources: [pakistantoday-2022-03-30]
  - date: 2022-04-03
    announces: {step: motions.no_confidence, ends: dismissed}
    note: by the deputy speaker under art. 5, who called it part of a foreign conspiracy
    sources: [republicworld-2022-04-03, wionews-2022-04-07]
  - date: 2022-04-03
    id: dissolution
    dissolves: {}
    note: by the president on Imran Khan's advice
    sources: [republicworld-2022-04-03, republicworld-2022-04-11]
  - date: 2022-04-03
    incident: the Supreme Court took up the dissolution, which the president had ordered on Imran Khan's advice
    news: true
    sources: [republicworld-2022-04-03, republicworld-2022-04-11]
  - date: 2022-04-07
    ruling: {by: Supreme Court, cite: short order of 7 April 2022, annuls: dissolution, says: "the deputy speaker's ruling and the dissolution are void; the house votes on 9 April"}
    note: five judges, unanimous; if the vote succeeds the house elects a prime minister without an adjournment
    sources: [hindustantimes-2022-04-07, wionews-2022-04-07, republicworld-2022-04-11]
  - date: 2022-04-07
    calls: {step: motions.no_confidence, sitting: 2022-04-09}
    sources: [hindustantimes-2022-04-07, wionews-2022-04-07]
  - date: 2022-04-10
    ballot: {step: motions.no_confidence, in_favour: 174, against: 0, outcome: passed}
    id: no-confidence
    note: the sitting of the 9th, shortly after midnight; the Speaker resigns and Ayaz Sadiq takes the chair; PTI is not in the hall. Of the 177 the chair, the member of Jamaat-e-Islami and Ali Wazir do not vote
    sources: [orissapost-2022-04-11, grokipedia-2022, dailypakistan-2022-04-11]
  - date: 2022-04-10
    office: {speaker: vacant}
    sources: [orissapost-2022-04-11]
  - date: 2022-04-10
    nominates: {candidate: shehbaz, by: [pmln, ppp], step: prime_minister}
    note: announced already on 30 March; papers accepted on the 10th
    sources: [orissapost-2022-04-11, pratidin-2022-04-11]
  - date: 2022-04-10
    commits:
      id: pmln-backs-shehbaz
      by: [pmln]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: inferred
      depth: vote
    note: he is the joint candidate of the parties that have just voted; its own president
    sources: [pratidin-2022-04-11]
  - date: 2022-04-10
    commits:
      id: ppp-backs-shehbaz
      by: [ppp]
      backs: {candidate: [shehbaz], office: prime_minister}
      says: the candidate of the joint opposition
      depth: vote
    note: said at the joint press conference of 30 March
    sources: [pratidin-2022-04-11, orissapost-2022-04-11]
  - date: 2022-04-10
    commits:
      id: mma-backs-shehbaz
      by: [mma]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    note: the parties of the opposition nominate him together and hand in eleven papers, among them those of PPP and MQM-P
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: mqm-backs-shehbaz
      by: [mqm]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: bnpm-backs-shehbaz
      by: [bnpm]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: anp-backs-shehbaz
      by: [anp]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: jwp-backs-shehbaz
      by: [jwp]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: bap-backs-shehbaz
      by: [bap]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: pmlq-against-backs-shehbaz
      by: [pmlq_against]
      backs: {candidate: [shehbaz], office: prime_minister}
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    commits:
      id: independents-backs-shehbaz
      by: [independents]
      backs: {candidate: [shehbaz], office: prime_minister}
      except: 1
      basis: reported
      says: the candidate of the joint opposition
      depth: vote
    note: without Ali Wazir, as in the vote of that night
    sources: [republicworld-2022-04-10, tbsnews-2022-04-11]
  - date: 2022-04-10
    lifts: {id: pti-backs-khan}
    note: he has lost the office; the party puts up another
    sources: [orissapost-2022-04-11]
  - date: 2022-04-10
    nominates: {candidate: qureshi, by: [pti], step: prime_minister}
    sources: [orissapost-2022-04-11]
  - date: 2022-04-10
    calls: {step: prime_minister, sitting: 2022-04-11}
    sources: [brecorder-2022-04-11]
  - date: 2022-04-11
    commits:
      id: pti-stays-away-prime-minister
      by: [pti]
      stays_away: prime_minister
      firmness: red line
      says: will not legitimise a government brought by foreign intervention; boycott and resignation
    note: Qureshi in the house, before the vote
    sources: [brecorder-2022-04-11]
  - date: 2022-04-11
    ballot:
      step: prime_minister
      elected: shehbaz
      votes: {shehbaz: 174, qureshi: 0}
      outcome: passed
      ballot: first
      scattered: 0
    sources: [brecorder-2022-04-11, meramirpur-2022-04-11, dailypakistan-2022-04-11]
sources:
  briardforce-2022: {description: "The mathematics of the National Assembly", publisher: "briardforce.com", via: {kind: copy, url: "https://briardforce.com/it-is-now-difficult-to-escape-the-chair-of-pm-imran-khan-this-is-the-complete-mathematics-of-pak-national-assembly/"}}
  grokipedia-2022: {description: "No-confidence motion against Imran Khan", publisher: "Grokipedia", url: "https://grokipedia.com/page/No-confidence_motion_against_Imran_Khan", unreliable: true}
  thenews-2022-03-30: {description: "MQM-P parts ways with the government: 164 to 177 by party", publisher: "The News", date: 2022-03-30, url: "https://www.thenews.com.pk/latest/945771-major-setback-to-imran-mqm-p-announces-to-part-ways-ahead-of-no-trust-move-against-pm"}
  pakistantoday-2022-03-30: {description: "MQM-P abandons govt, how does it affect the NA number game", publisher: "Pakistan Today", date: 2022-03-30, url: "https://www.pakistantoday.com.pk/2022/03/30/mqm-p-abandons-govt-how-does-it-affect-the-na-number-game/"}
  indiatoday-2022-03-30: {description: "Imran Khan loses his majority: the strengths by name", publisher: "India Today", date: 2022-03-30, url: "https://www.indiatoday.in/world/story/pakistan-pm-imran-khan-no-confidence-vote-1931261-2022-03-30"}
  propakistani-2022-03-30: {description: "Both ministers of MQM-P resign", publisher: "ProPakistani", date: 2022-03-30, url: "https://propakistani.pk/2022/03/30/it-minister-sends-his-resignation-to-imran-khan/"}
  geo-2022-03-30: {description: "199 to 142, with the rebels of PTI counted (in Urdu)", publisher: "Geo", date: 2022-03-30, url: "https://urdu.geo.tv/latest/281791-"}
  republicworld-2022-04-03: {description: "Opposition holds symbolic vote after the motion is dismissed", publisher: "Republic World", date: 2022-04-03, url: "https://www.republicworld.com/world-news/pakistan-news/pakistan-oppn-holds-symbolic-no-trust-vote-after-dismissal-of-motion-against-pm-imran-khan-articleshow.html"}
  wionews-2022-04-07: {description: "Supreme Court orders the vote by Saturday morning", publisher: "WION", date: 2022-04-07, url: "https://www.wionews.com/south-asia/shocking-setback-for-pm-imran-khan-pak-sc-orders-no-confidence-motion-by-saturday-morning-469181"}
  hindustantimes-2022-04-07: {description: "Supreme Court: trust vote on April 9", publisher: "Hindustan Times", date: 2022-04-07, url: "https://www.hindustantimes.com/world-news/pak-sc-deals-a-blow-to-niazi-s-conspiracy-theory-trust-vote-on-april-9-101649336181163-amp.html"}
  republicworld-2022-04-11: {description: "Shehbaz Sharif set to be elected PM, with the events since 3 April", publisher: "Republic World", date: 2022-04-11, url: "https://www.republicworld.com/world-news/pakistan-news/pakistan-news-live-shehbaz-sharif-set-to-be-elected-pm-today-pti-stage-protests-liveblog.html"}
  orissapost-2022-04-11: {description: "Shehbaz Sharif is Pakistan's new Prime Minister", publisher: "Orissa Post", date: 2022-04-11, url: "https://www.orissapost.com/shehbaz-sharif-is-pakistans-new-prime-minister/"}
  pratidin-2022-04-11: {description: "Shehbaz Sharif announced new PM of Pakistan", publisher: "Pratidin Time", date: 2022-04-11, url: "https://www.pratidintime.com/world/shehbaz-sharif-announced-new-pm-of-pakistan"}
  brecorder-2022-04-11: {description: "Shehbaz Sharif elected 23rd prime minister of Pakistan", publisher: "Business Recorder", date: 2022-04-11, url: "https://www.brecorder.com/news/40166576/shehbaz-sharif-elected-23rd-prime-minister-of-pakistan"}
  meramirpur-2022-04-11: {description: "Shehbaz Sharif elected 23rd Prime Minister of Pakistan", publisher: "Mera Mirpur", date: 2022-04-11, url: "http://www.meramirpur.com/shehbaz-sharif-elected-23rd-prime-minister-of-pakistan/"}
  dailypakistan-2022-04-11: {description: "Shehbaz Sharif elected 23rd Prime Minister of Pakistan", publisher: "Daily Pakistan", date: 2022-04-11, url: "https://en.dailypakistan.com.pk/11-Apr-2022/shehbaz-sharif-elected-23rd-prime-minister-of-pakistan"}
  republicworld-2022-04-10: {description: "Nominated by the joint opposition, Shehbaz Sharif meets its leaders", publisher: "Republic World", date: 2022-04-10, url: "https://www.republicworld.com/world-news/pakistan-news/shehbaz-sharif-meets-key-opposition-allies-after-getting-nominated-as-pakistans-pm-face-articleshow.html"}
  tbsnews-2022-04-11: {description: "Shehbaz Sharif set to become prime minister: who signed his papers", publisher: "TBS", date: 2022-04-11, url: "https://www.tbsnews.net/world/south-asia/shehbaz-sharif-set-become-pakistans-new-pm-401078"}
  indianexpress-numbers: {description: "The numbers in the National Assembly", publisher: "The Indian Express", url: "https://indianexpress.com/article/pakistan/pakistan-imran-khan-no-confidence-motion-votes-assembly-7843749"}
  dailypakistan-2022-03-17: {title: "Big blow to PTI as 24 disgruntled MNAs take shelter at Sindh House ahead of no-trust vote", publisher: "Daily Pakistan", date: 2022-03-17, url: "https://en.dailypakistan.com.pk/17-Mar-2022/big-blow-to-pti-as-24-disgruntled-mnas-take-shelter-at-sindh-house-ahead-of-no-trust-vote"}
  asianlite-2022-03-17: {description: "The rebels claim 24 members, and a journalist counts 20", publisher: "Asian Lite", date: 2022-03-17, url: "https://asianlite.com/2022/top-news/blow-to-imran-as-24-mnas-withdraw-support"}
  indiatoday-2022-03-18: {description: "Two dozen members of PTI threaten to vote against Khan", publisher: "India Today", date: 2022-03-18, url: "https://www.indiatoday.in/world/story/irate-members-pak-pm-khan-party-storm-into-sindh-house-against-dissident-lawmakers-1926872-2022-03-18"}
