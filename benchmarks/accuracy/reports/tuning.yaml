# Short news reports, written and labelled by a language model, to measure a reader by. A reader may be tuned on these.
# What they report is on record in the formation named; colour around it is made up, so nothing here is a source.
# `day` is the day on which a report was written.
# A report without a formation is about none of the library.
- id: iraq-sadrists-freeze
  language: en
  style: agency
  text: |
    BAGHDAD, Feb 5 - The biggest group in Iraq's parliament will not turn up for the election of a new head of state, its leader in the chamber said on Saturday, throwing a sitting planned for early next week into doubt.

    Hassan al-Adhari told reporters that the Sadrist Movement was also putting its negotiations with other parties on ice until further notice. Only one of its members, the first deputy speaker, is to be in the hall.

    The movement of cleric Moqtada al-Sadr holds 73 of 329 seats. Under a ruling given on Thursday by the Federal Supreme Court, two thirds of all lawmakers have to be present before a president can be chosen.

    A senior figure in the rival Fatah Alliance played down the announcement and said a president could be elected without the Sadrists. Other groups may follow Sadr's example, according to two parliamentary sources, who asked not to be named.
  formation: iraq-2021
  day: 2022-02-05

- id: iraq-kdp-siyada-away
  language: en
  style: local
  text: |
    ERBIL - The seats of the Kurdistan Democratic Party will be empty tomorrow. Its bloc in Baghdad announced this afternoon that it would not take part in Monday's presidential session, "so that the talks get the time they need", as one of its lawmakers put it to us.

    Within the hour the Sunni alliance Siyada, led by Khamis al-Khanjar, put out a statement to the same effect.

    The news came on a bad day for the KDP. In the morning the federal court had suspended the candidacy of Hoshyar Zebari, the former foreign minister, until it rules on the old corruption allegations against him. The party has not said whether it will look for somebody else.

    The Patriotic Union of Kurdistan, which wants to keep Barham Saleh in the palace, had not made its intentions known by the evening.
  formation: iraq-2021
  day: 2022-02-06

- id: iraq-58-turn-up
  language: en
  style: agency
  text: |
    BAGHDAD, Feb 7 - Iraq's parliament was unable to vote on a new president on Monday after most lawmakers failed to show up.

    Just 58 members of the 329-seat house were counted, a parliamentary official said, far short of the two thirds that are needed. The speaker's office turned the sitting into a consultation and gave no new date.

    The outcome had been clear since the weekend. On Saturday the movement of Shi'ite cleric Moqtada al-Sadr said it would stay away, and on Sunday the Kurdistan Democratic Party and the Sunni alliance Siyada did likewise.

    The post, largely ceremonial, has gone to a Kurd since 2005. Without a president nobody can be asked to form a government, four months after the election.
  formation: iraq-2021
  day: 2022-02-07

- id: iraq-date-for-president
  language: en
  style: note
  text: |
    IRAQ - Weekly political risk note, 27 January 2022

    Parliament's presidium today fixed 7 February for the election of the president. We see no more than an even chance that the vote goes ahead on that day.

    The two Kurdish parties remain at odds. Iran is active: the head of the Quds Force, Esmail Qaani, was in Baghdad on Tuesday and sat down with the leaders of the Coordination Framework. Local media say he might travel on to Erbil, which we could not confirm.

    Sadr's televised offer of the same evening, to take in the Framework but leave out Nouri al-Maliki, has in our reading little prospect. A source in the Fatah Alliance hinted that a compromise was being drafted.

    What to watch: the list of candidates, due on 31 January, and a court decision on the quorum.
  formation: iraq-2021
  day: 2022-01-27

- id: iraq-puk-undecided
  language: en
  style: local
  text: |
    SULAIMANI, March 20 - The Patriotic Union of Kurdistan has not made up its mind about next Saturday's session of the Iraqi parliament, a member of its leadership said on Sunday, and he denied reports that a boycott had already been agreed with the Coordination Framework.

    "Nothing is decided. Staying away is one possibility, perhaps the likeliest," he said.

    The PUK's candidate is the incumbent, Barham Salih. He faces Reber Ahmed, interior minister of the Kurdistan Region, whom the KDP put forward in February after Hoshyar Zebari had been barred.

    Sunni politicians close to Siyada expect that the alliance with the Sadrists will be presented formally within days and claim more than 180 lawmakers for it. That would be a majority, but not the two thirds the court asks for.
  formation: iraq-2021
  day: 2022-03-20

- id: iraq-eve-of-26-march
  language: en
  style: ticker
  text: |
    LIVE: Iraq's presidential vote

    21:40 That's it for Friday. The sitting is due to open tomorrow at 11.

    20:55 A source in the Save the Homeland alliance talks of 210 members who could be there. It would take 220.

    19:30 The PUK makes it official: without an understanding among the Shia parties its members won't attend.

    18:10 For the People, the alliance of Imtidad and New Generation, says it could come if its list of demands is signed first. No signature so far.

    17:15 The Coordination Framework confirms that it is boycotting Saturday's session.

    16:20 All 31 lawmakers of the KDP will be in the chamber, the party says.

    15:00 Good afternoon from Baghdad, 25 March.
  formation: iraq-2021
  day: 2022-03-25

- id: iraq-third-failure
  language: en
  style: agency
  text: |
    BAGHDAD - Iraqi lawmakers failed for a third time on Wednesday to elect a president, deepening a stalemate that has left the country with a caretaker government since October's election.

    Parliament's media office put attendance at 176, fewer than on Saturday, when 202 members had come. Both times the Iran-leaning Coordination Framework and its Kurdish ally, the PUK, kept their members at home.

    Speaker Mohammed al-Halbousi went ahead with ordinary business and named no date for another attempt. The court has given the house until April 6.

    Cleric Moqtada al-Sadr, whose alliance supports Reber Ahmed for the post, again rejected the Framework's call for a government in which every party has a share.
  formation: iraq-2021
  day: 2022-03-30

- id: iraq-sudani-named
  language: en
  style: agency
  text: |
    BAGHDAD, July 25 - Iraq's largest Shi'ite grouping has settled on Mohammed Shia al-Sudani, a former minister of human rights and of labour, as its candidate for prime minister, it said on Monday.

    The leaders of the Coordination Framework took the decision unanimously, according to their statement. A day earlier Qassim al-Araji, the national security adviser, had said he was no longer in the running.

    Sudani cannot be charged with forming a government until parliament has elected a president, over which the two main Kurdish parties are still arguing.

    Followers of Moqtada al-Sadr, whose 73 lawmakers resigned in June, consider Sudani a man of former premier Nouri al-Maliki and could take to the streets, analysts said.
  formation: iraq-2021
  day: 2022-07-25

- id: lebanon-13-october
  language: en
  style: local
  text: |
    BEIRUT: There will be no president this week either. Speaker Nabih Berri waited for half an hour on Thursday, had the heads counted, found 71 where 86 are required, and sent everybody home until Oct. 20, the date he set for the next attempt.

    The Free Patriotic Movement had warned on Wednesday that it would not set foot in Parliament on Oct. 13, the day on which Michel Aoun was driven from the palace in 1990. Most of Hezbollah's deputies were missing as well.

    Hezbollah MP Hassan Fadlallah afterwards said that his party was not going to vote for Michel Moawad, whom he described as a candidate of confrontation.

    Aoun's term runs out at the end of the month. Some deputies fear that the post will then stay empty for a long time, as it did from 2014 to 2016.
  formation: lebanon-2022
  day: 2022-10-13

- id: lebanon-azour-date
  language: en
  style: agency
  text: |
    BEIRUT, June 5 - Lebanon's parliament will make its twelfth attempt to elect a head of state on June 14, Speaker Nabih Berri announced on Monday.

    The move follows the emergence of a joint opponent for Hezbollah's ally Sleiman Frangieh. On Sunday the Lebanese Forces, the Kataeb party and the Renewal bloc put forward Jihad Azour, a senior official of the International Monetary Fund and former finance minister. Their previous candidate, Michel Moawad, stepped aside.

    Gebran Bassil's Free Patriotic Movement had come out for Azour on Saturday. Whether all of its 17 deputies will follow is uncertain.

    The bloc of Druze leader Walid Jumblatt is expected to decide later this week. Neither side is thought to have the 65 votes that would be enough in a second round, and either could walk out.
  formation: lebanon-2022
  day: 2023-06-05

- id: lebanon-eve-of-aoun
  language: en
  style: ticker
  text: |
    Baabda watch, Wednesday 8 January 2025

    22:05 - Opposition blocs end their meeting in Maarab. The Lebanese Forces and Kataeb will vote for the army commander, Gen. Joseph Aoun, they announce.

    19:50 - National Moderation bloc: we're for Aoun too.

    18:15 - Frangieh pulls out of the race. Marada's votes will go to the general, he adds.

    17:00 - French envoy Jean-Yves Le Drian has seen Hezbollah's parliamentary leader, Mohammad Raad, in Beirut. Raad is said to have promised not to stand in the way of a consensus.

    15:30 - What about Amal? Nothing firm. One of its deputies thinks the Speaker could still come round overnight.
  formation: lebanon-2022
  day: 2025-01-08

- id: lebanon-consultations-eve
  language: en
  style: local
  text: |
    On the eve of Thursday's consultations at Baabda Palace, caretaker premier Najib Mikati looks set to be asked to form the next government, if only because his opponents cannot agree.

    Samir Geagea said on Wednesday that the Lebanese Forces would name neither Mikati nor Nawaf Salam, the judge in The Hague who is the hope of part of the opposition. The Progressive Socialist Party, for its part, declared for Salam.

    Gebran Bassil ruled out that his Free Patriotic Movement would name Mikati, without offering a name of his own.

    Hezbollah traditionally keeps its cards close to its chest until the last minute, but is widely expected to go along with Mikati.
  formation: lebanon-2022
  day: 2022-06-22

- id: sweden-kristersson-doomed
  language: en
  style: local
  text: |
    Ulf Kristersson's bid to become prime minister looks dead before it has got to the floor of the Riksdag. Both the Centre Party and the Liberals said on Wednesday that they would vote no next week, when the Moderate leader is put to the test.

    The two are his allies of fourteen years, but they do not want a cabinet that lives by the grace of the Sweden Democrats. Annie Loof said it was hard to see what could change her party's mind.

    Speaker Andreas Norlen had announced on Monday that the chamber would vote on Kristersson on 14 November. It would be the first time that a Swedish speaker lets a candidate go to a vote he is likely to lose.

    The Sweden Democrats have not said what they will do.
  formation: sweden-2018
  day: 2018-11-07

- id: sweden-left-abstains
  language: en
  style: agency
  text: |
    STOCKHOLM, Jan 16 - Sweden's Left Party said on Wednesday it would abstain when parliament votes on Stefan Lofven this Friday, clearing the way for the Social Democrat to stay on as prime minister more than four months after an inconclusive election.

    Party leader Jonas Sjostedt said he would nevertheless seek to bring Lofven down if the government touched rents or job security.

    The Centre Party and the Liberals, who broke with their centre-right partners, approved a 73-point agreement over the weekend under which they let a minority cabinet of Social Democrats and Greens take office. The Centre's council gave its backing on Saturday and that of the Liberals on Sunday.

    In Sweden a candidate does not need a majority in favour. It is enough that no more than half of the members vote against.
  formation: sweden-2018
  day: 2019-01-16

- id: sweden-andersson-pensions
  language: en
  style: agency
  text: |
    STOCKHOLM, Nov 23 (late) - Magdalena Andersson is on course to become the first woman to lead a Swedish government after a last-minute bargain with the Left Party over pensions.

    Left leader Nooshi Dadgostar said on Tuesday night that her party would now let Andersson through in Wednesday's vote. The poorest pensioners are to get more money each month.

    The speaker had put Andersson forward on Monday and set the vote for Nov. 24, although she had no deal at the time.

    It is less clear whether her budget will survive. The Centre Party is unhappy about the Left's new influence and might side with neither proposal, in which case parliament could adopt that of the opposition.
  formation: sweden-2021
  day: 2021-11-23

- id: sweden-kristersson-hands-back
  language: en
  style: note
  text: |
    Sweden: second act of the summer crisis

    - Moderate leader Ulf Kristersson informed the speaker today that he could not find a majority. The ball is back with Stefan Lofven, who resigned on Monday.
    - Kristersson was one vote short. The Centre Party would have had to move, and it has not: on Tuesday it repeated that no government may depend on the Sweden Democrats.
    - Lofven has until next Monday to report. Our base case is that he is tolerated by Centre and Left and returns within ten days. One independent member, Amineh Kakabaveh, may end up with the casting vote.
    - A snap election is possible but nobody seems to want one in August.

    1 July 2021
  formation: sweden-2021
  day: 2021-07-01

- id: spain-psoe-gives-way
  language: en
  style: agency
  text: |
    MADRID, Oct 23 - Spain's Socialists decided on Sunday to let Mariano Rajoy govern again, ending ten months of paralysis and sparing the country a third election in a year.

    By 139 votes to 96 the party's federal committee resolved that its deputies would abstain in the decisive second ballot on the conservative leader's investiture.

    The decision reverses the line of Pedro Sanchez, who was forced out as party leader at the start of the month after insisting on a no. Members of the Catalan sister party have hinted that they may defy the order.

    King Felipe is to receive the party leaders on Monday and Tuesday. The vote could take place next weekend, days before the deadline of Oct. 31.
  formation: spain-2016
  day: 2016-10-23

- id: spain-investiture-sums
  language: en
  style: ticker
  text: |
    Sanchez investiture: the sums, hour by hour (Friday 3 January 2020)

    20.30 Canarian Coalition: our council has opted for abstention. Its deputy, Ana Oramas, didn't look delighted.

    18.45 Signed in Santiago: the BNG's one vote is a yes.

    17.10 Bildu's members have spoken, and the party abstains.

    13.00 Recap of yesterday. ERC's council voted to abstain in return for a negotiating table on Catalonia. That cost Sanchez the Cantabrian regionalists of the PRC, who announced a few hours later that they'll vote against him.

    11.20 Could a Socialist or two break ranks? Ciudadanos is ringing round to find out.

    10.00 Reminder: first ballot on Sunday, second on Tuesday. In the second he needs only more yes than no.
  formation: spain-2019
  day: 2020-01-03

- id: spain-july-dates
  language: en
  style: agency
  text: |
    MADRID, July 2 - The Spanish parliament will vote on whether to give Pedro Sanchez another term on July 23, with a second ballot two days later if he falls short, the president of the lower house, Meritxell Batet, said on Tuesday.

    Sanchez's Socialists won the April election but have only 123 of 350 seats. The sole promise of support so far comes from the one deputy of the Cantabrian party PRC, which signed an agreement with the Socialists in exchange for railway investment.

    Pablo Iglesias, whose Unidas Podemos holds 42 seats, wants ministries. The Socialists offer "cooperation" instead. Sources on both sides expect the argument to last until the final days.

    The People's Party has ruled out any help for him since the spring.
  formation: spain-2019
  day: 2019-07-02

- id: spain-king-picks-feijoo
  language: en
  style: agency
  text: |
    MADRID, Aug 22 - King Felipe on Tuesday asked Alberto Nunez Feijoo, the winner of last month's election, to try to form a government, a task that he appears unlikely to complete.

    The leader of the People's Party has 137 seats. Far-right Vox told the king that its 33 deputies would support him, and so will the single deputy of the Navarrese UPN. The Canarian Coalition signed a pact with the PP the same day.

    That makes 172, four fewer than required. The Basque Nationalist Party had made clear on Monday that it would not vote for a candidate who needs Vox.

    Acting Prime Minister Pedro Sanchez believes that he could do better, but he would depend on Carles Puigdemont's Junts, which may ask for an amnesty.
  formation: spain-2023
  day: 2023-08-22

- id: spain-junts-signs
  language: en
  style: local
  text: |
    Seven votes from Brussels. That is what Pedro Sanchez was missing, and since Thursday morning he has them: Santos Cerdan for the Socialists and Carles Puigdemont for Junts have signed an agreement that commits the Catalan party to voting for the Socialist leader.

    In return there will be an amnesty law for those who took part in the independence drive, and an international verifier will sit in on the parties' meetings.

    ERC had already promised its yes a week ago, on 2 November.

    The Basque nationalists of the PNV are still negotiating, though nobody in Congress doubts how that will end. The speaker, Francina Armengol, has not yet called the session; it has to be held by the 27th.

    Outside the Socialist headquarters in Calle Ferraz the police expect another night of protests.
  formation: spain-2023
  day: 2023-11-09

- id: germany-jamaica-collapses
  language: en
  style: agency
  text: |
    BERLIN - Chancellor Angela Merkel was left without a path to a majority on Monday after the Free Democrats walked out of exploratory talks shortly before midnight.

    Christian Lindner, the FDP leader, said there was no basis of trust between the four parties and that his own would rather sit in opposition than put its name to the wrong policies.

    Merkel's conservatives and the Greens both said that an agreement had been within reach. The chancellor planned to see President Frank-Walter Steinmeier later in the day.

    The Social Democrats have insisted since election night in September that they are not available for another grand coalition. Some in the party are said to be having second thoughts. A minority government or new elections could follow.
  formation: germany-2017
  day: 2017-11-20

- id: germany-spd-members-say-yes
  language: en
  style: agency
  text: |
    BERLIN, March 4 - Germany's Social Democrats have voted by a clear margin to enter another coalition under Angela Merkel, ending more than five months of uncertainty in Europe's biggest economy.

    Two thirds of the members who took part were in favour, the party's acting leader Olaf Scholz told a silent hall of ballot counters on Sunday morning. The SPD's deputies will now support Merkel's re-election as chancellor.

    The Bundestag is to hold the vote on March 14, it was announced after the result.

    The party's youth wing had campaigned for a no across the country. Its chairman, Kevin Kuehnert, said he was disappointed and would keep an eye on the new government.
  formation: germany-2017
  day: 2018-03-04

- id: germany-merz-falls-short
  language: en
  style: ticker
  text: |
    +++ 13:40 Second ballot today after all? The parliamentary groups are discussing a shorter notice period. The AfD might go along. +++

    +++ 12:55 The Left will not vote for Merz in any further round, its leadership says, but it wants things cleared up quickly. +++

    +++ 12:30 Greens: we'll help with the procedure, we won't help with the result. None of our votes will go to Friedrich Merz. +++

    +++ 11:15 Who were they? At least 18 members of the coalition did not vote for their own candidate. The SPD denies that they sit in its ranks. +++

    +++ 10:05 A first in the history of the Bundestag: 310 votes, six too few. Merz is not elected. +++

    +++ 09:00 Good morning from Berlin on this 6 May, the day on which Germany gets a new chancellor. +++
  formation: germany-2025
  day: 2025-05-06

- id: bulgaria-gabrovski-list
  language: en
  style: local
  text: |
    Sofia, 12 December. Professor Nikolay Gabrovski handed President Rumen Radev the names of his would-be ministers on Monday. Few of them will need to clear their desks at the hospital or the university.

    The neurosurgeon was nominated by GERB last week, and it is that nomination which the others cannot swallow. We Continue the Change reaffirmed that it would not support a GERB cabinet, whoever is in it. Democratic Bulgaria and the Bulgarian Socialist Party said that their positions had not changed either.

    Parliament is to vote on Wednesday, the speaker's office announced.

    Gabrovski himself has not given up hope. The Movement for Rights and Freedoms may support him, which would still leave him short.
  formation: bulgaria-2022
  day: 2022-12-12

- id: bulgaria-rotation
  language: en
  style: agency
  text: |
    SOFIA, May 22 - Bulgaria's two largest political groups have agreed to share power, taking turns in the prime minister's office, in a surprise move that could end two years of repeated elections.

    Nikolai Denkov, a chemist and former education minister, is to go first, PP-DB and GERB said on Monday in presenting him as their joint choice. After nine months he would hand over to Mariya Gabriel, the GERB politician who until now had been trying to form a cabinet of her own and gave back her mandate the same day.

    Whether all of GERB's deputies will swallow the deal remains to be seen. President Rumen Radev is expected to give PP-DB the mandate in the coming days.
  formation: bulgaria-2022
  day: 2023-05-22

- id: israel-recommendations
  language: en
  style: agency
  text: |
    JERUSALEM, April 5 - Israel's political parties gave President Reuven Rivlin conflicting advice on Monday about who should form the next government, two weeks after the fourth election in two years.

    Prime Minister Benjamin Netanyahu was recommended by his own Likud, by Shas, by United Torah Judaism and by Religious Zionism, 52 lawmakers in all. Yair Lapid received 45 recommendations, from Yesh Atid, Blue and White, Yisrael Beytenu, Labor and Meretz.

    Yamina proposed its leader, Naftali Bennett. New Hope, the Joint List and Ra'am named nobody.

    Rivlin will announce his choice by Wednesday, but may do so as early as Tuesday. Aides said he doubted that anyone could win a majority.

    Netanyahu spent part of the day in court, where the first witness in his corruption trial was heard.
  formation: israel-2021
  day: 2021-04-05

- id: israel-vote-on-sunday
  language: en
  style: local
  text: |
    Sunday it is. Knesset Speaker Yariv Levin informed lawmakers on Tuesday that they would vote on the new government on June 13, putting an end to speculation that he would drag things out until the following Monday.

    If all goes to plan, Naftali Bennett will be sworn in the same evening and Benjamin Netanyahu will become leader of the opposition after 12 years.

    It hangs by a thread. Yamina's Nir Orbach, the object of daily demonstrations outside his home, let it be known that he would vote in favour. His colleague Amichai Chikli will not.

    Likud activists still hope that another member of the "change bloc" may crack over the weekend.
  formation: israel-2021
  day: 2021-06-08

- id: israel-liberman-neither
  language: en
  style: agency
  text: |
    JERUSALEM, Nov 20 - Avigdor Lieberman, the kingmaker of Israeli politics, refused on Wednesday to crown anyone, and a third election within a year has moved a good deal closer.

    The head of Yisrael Beitenu told reporters that his eight lawmakers would join only a coalition of both big parties, Likud and Blue and White. He blamed Benjamin Netanyahu and Benny Gantz in equal measure for the failure to bring one about.

    Hours later Gantz informed the president that he had been unable to form a government within his 28 days.

    Any member of parliament who gathers 61 signatures in the coming three weeks can still be given a chance. Netanyahu, who may learn this week whether he is to be indicted, has denied that he plans to step aside.
  formation: israel-2019-09
  day: 2019-11-20

- id: netherlands-left-tandem
  language: en
  style: local
  text: |
    Jesse Klaver and Lilianne Ploumen arrived at the Binnenhof side by side on Thursday, and that was the message. GroenLinks and the PvdA enter a cabinet together or not at all, the two leaders said after their conversation with Johan Remkes.

    Remkes, who was appointed on Tuesday, has the thankless job of finding out whether a minority government of some kind can be made to work. He has invited every party leader for a talk this week.

    Mark Rutte's VVD does not care for two left-wing parties at the same table. D66 would like nothing better. Insiders expect Remkes to lock the leaders up in a country house for a weekend if he makes no headway.

    The Netherlands voted nearly six months ago.
  formation: netherlands-2021
  day: 2021-09-09

- id: netherlands-two-roads
  language: en
  style: note
  text: |
    Dutch formation: what is left on the table

    Informateur Johan Remkes has run out of variants. After a minority cabinet, an "extra-parliamentary" one has now also been found to have no support in The Hague, he said on Wednesday. He sees two roads: a return to the old coalition of VVD, D66, CDA and ChristenUnie, or the ballot box.

    All eyes are on D66. Sigrid Kaag may drop her objection to governing with ChristenUnie; people around her say a decision is a matter of days. VVD and CDA are reported to have made up their minds but will not say in public how.

    Our view: the old four, with a probability of 70 per cent. We would expect a cabinet around the turn of the year.

    29 September 2021
  formation: netherlands-2021
  day: 2021-09-29

- id: ireland-fg-opposition
  language: en
  style: local
  text: |
    Fine Gael is getting ready for the opposition benches, Leo Varadkar's TDs decided on Monday after six hours behind closed doors in Dublin.

    Some ministers sounded relieved. Others insisted yesterday that the party's hands were not tied for good, and one TD thought that Fianna Fáil might come knocking before Easter.

    Micheál Martin has a mandate from his own parliamentary party to talk to everybody except Sinn Féin, with whom Fianna Fáil will not go into government. That was settled last Thursday.

    Mary Lou McDonald continues her meetings with the smaller parties. When the new Dáil gathers this Thursday, 20 February, several party leaders could be put forward for Taoiseach, and none of them is expected to get over the line.
  formation: ireland-2020
  day: 2020-02-19

- id: ireland-greens-approve
  language: en
  style: agency
  text: |
    DUBLIN, June 26 - Ireland will have a new government on Saturday after members of the Green Party backed a coalition with the two parties that have dominated the state since its foundation.

    Seventy-six percent of the Greens who voted were in favour, comfortably above the required two thirds. Fianna Fail and Fine Gael had announced the approval of their members earlier on Friday.

    The three parties will elect Micheal Martin of Fianna Fail as taoiseach when parliament sits in Dublin's convention centre, chosen so that all members can keep their distance. Leo Varadkar is to take over in December 2022.

    Sinn Fein, which won the most votes in February, will lead the opposition for the first time.
  formation: ireland-2020
  day: 2020-06-26

- id: belgium-wilmes-special-powers
  language: en
  style: agency
  text: |
    BRUSSELS, March 16 - Belgium's caretaker prime minister, Sophie Wilmes, is to be given a full government to fight the coronavirus, 15 months after the last one fell apart.

    King Philippe charged her on Monday with forming a cabinet from the same three parties as before. They have only 38 of 150 seats, but the Socialists of the PS and the sp.a and both green parties, Ecolo and Groen, promised to vote for her in parliament from the outside.

    The Flemish nationalist N-VA, the largest party, said it would not give Wilmes its confidence, though it was willing to discuss special powers. Its chairman Bart De Wever had offered on Saturday to lead an emergency government himself.

    The vote might be held as early as this week.
  formation: belgium-2019
  day: 2020-03-16

- id: belgium-liberal-twins
  language: en
  style: local
  text: |
    Anyone who hoped to prise the Flemish liberals away from their French-speaking brothers can forget it. Open VLD will not step into a federal government without the MR, the party let it be known on Monday.

    The idea had been doing the rounds for weeks: the N-VA and the PS in one coalition, with Open VLD to make up the numbers and the MR left outside.

    Georges-Louis Bouchez, who is looking for a way out on behalf of the king together with Joachim Coens, will have been pleased. He happens to be chairman of the MR as well.

    The pair report again at the end of the month. The N-VA would not comment on suggestions that it might then take the lead.

    (20/01/2020)
  formation: belgium-2019
  day: 2020-01-20

- id: bosnia-urgent-session
  language: en
  style: local
  text: |
    SARAJEVO - Fourteen months after the election, Bosnia and Herzegovina may get a new chairman of the Council of Ministers tomorrow. The House of Representatives has been summoned to an urgent session on Thursday, 5 December, with the confirmation of Zoran Tegeltija as its only serious item.

    Tegeltija, of Milorad Dodik's SNSD, was nominated by the three members of the Presidency on 19 November, once they had found a formula for the country's reform programme with NATO that each of them can read as he likes.

    The Social Democrats (SDP) will not vote for him. They want to see the document first, and so far nobody has shown it to them.

    The larger parties are expected to provide a majority.
  formation: bosnia-2018
  day: 2019-12-04

- id: nepal-maoists-out
  language: en
  style: agency
  text: |
    KATHMANDU, Sept 17 - The leader of Nepal's former rebels abandoned his bid to become prime minister on Friday after seven rounds of voting in which nobody came near a majority.

    Pushpa Kamal Dahal, better known as Prachanda, signed a three-point accord with the Communist UML. Neither of the two parties will take part in the next votes, it says, and both want the present election scrapped so that talks on a consensus government can start afresh.

    The Nepali Congress rejected that idea. Its candidate, Ram Chandra Poudel, is now the only one left and has no intention of pulling out, party officials said.

    The speaker had announced on Sept. 7 that lawmakers would meet for the eighth round on Sept. 26.
  formation: nepal-2010
  day: 2010-09-17

- id: greece-dimas-candidate
  language: en
  style: agency
  text: |
    ATHENS, Dec 9 - Greek stocks suffered their worst day in decades on Tuesday as the government's gamble on an early presidential election raised the prospect of a victory for the radical left.

    The two ruling parties, New Democracy and PASOK, nominated Stavros Dimas, a former European commissioner. Parliament will hold the first ballot on Dec. 17, it was announced. If none of three ballots succeeds, a general election must be called.

    Prime Minister Antonis Samaras has 155 deputies and needs 180 in the last round. The small Democratic Left said it would not vote for Dimas in any of the three. Much will depend on some two dozen independents, several of whom are said to be wavering.

    SYRIZA, ahead in opinion polls, wants to renegotiate Greece's debts.
  formation: greece-2014
  day: 2014-12-09

- id: czechia-babis-alone
  language: en
  style: agency
  text: |
    PRAGUE - Czech Prime Minister Andrej Babis heads into Wednesday's debate on his minority cabinet without an ally in sight.

    The Communists, who had been seen as his best hope, said on Tuesday that they would vote against the government because of its programme and some of its ministers. Tomio Okamura's SPD also declared that it would deny Babis its confidence, having been offered no seat at the table.

    ANO has 78 deputies in the 200-seat lower house. The police want to charge its founder over a European subsidy for a farm and conference centre near Prague. He denies any wrongdoing.

    President Milos Zeman has promised to give Babis a second try if he loses. Some deputies would like to postpone the vote until the house has decided on his immunity.
  formation: czechia-2017
  day: 2018-01-09

- id: austria-neos-leaves
  language: en
  style: ticker
  text: |
    14:20 | The SPÖ regrets the move and says that it is ready to carry on.

    13:05 | Nehammer: the door remains open for constructive forces. ÖVP and SPÖ alone would have a majority of a single seat. Could the Greens step in? A spokesman doesn't want to speculate.

    11:40 | Kickl demands that the chancellor go. His FPÖ won the election in September but was passed over when the President handed out the mandate.

    10:10 | Meinl-Reisinger confirms it before the cameras. NEOS is out of the coalition talks and will not be part of the next government. From the opposition it would support individual reforms, she adds.

    09:35 | Several papers report this Friday morning that the three-party talks in Vienna are about to collapse.
  formation: austria-2024
  day: 2025-01-03

- id: none-new-zealand
  language: en
  style: agency
  text: |
    WELLINGTON, Oct 15 - New Zealand's centre-right National Party is set to lead the next government after Labour lost nearly half of its support in Saturday's general election.

    Christopher Luxon, a former airline executive who entered politics three years ago, said on Sunday that he would start talks with the libertarian ACT party at once. Whether the two have enough seats will be known only when some half a million special votes have been counted.

    If they fall short they would need Winston Peters, whose New Zealand First returned to parliament. Labour's Chris Hipkins had ruled out working with Peters before the election. Luxon said he would pick up the phone if he had to.

    The final result is due on Nov. 3.
  formation: null
  day: null

- id: none-football-board
  language: en
  style: local
  text: |
    There is still no new president at the Harbour Ground. Tuesday's meeting of the club's board was over in ten minutes because only five of its eleven members had come, and the statutes ask for seven.

    The group around vice-president Colin Marsh had let it be known beforehand that it would boycott the vote. It refuses to support Peter Hallam, the builder who wants to pay for a new stand, unless he opens his books.

    Hallam's supporters have called another meeting for Monday week. He is backed by the youth academy and by both fan representatives.

    On the pitch things look no better. Saturday's 3-0 defeat was the fifth in a row, and the caretaker coach may be gone by the weekend.
  formation: null
  day: null

- id: none-company-board
  language: en
  style: agency
  text: |
    FRANKFURT, May 14 - Shareholders of the packaging group Norvalen rejected the board's candidate for chairman on Wednesday, an unusual rebuke that leaves the company without a head of its supervisory board in the middle of a takeover battle.

    Just 46 percent voted for Ingrid Sommer, a former banker. The investment fund Calder Point, which holds 12 percent, had announced last week that it would vote against her.

    The company said it would nominate somebody else within six weeks. The staff representatives, who control half of the board, will not accept a candidate close to the fund, according to a person familiar with the matter.

    Norvalen's shares closed 2.8 percent lower. A spokesman denied that the chief executive was considering his position.
  formation: null
  day: null

- id: none-town-council
  language: en
  style: local
  text: |
    Eastbrook's new town council met for the first time on Monday evening and failed to elect a mayor.

    Labour and the Greens, with nine of the 20 seats between them, put up Janet Osei. The Conservatives nominated Martin Tully, who also has nine. The two independents abstained in both rounds.

    Cllr Ruth Penhale, one of the pair, said that she would support nobody who wanted to close the swimming pool. Liberal Democrats, who lost their last seat in May, watched from the gallery.

    A further meeting has been called for Thursday of next week in the Corn Hall. Until then the outgoing mayor keeps the chain, though not, as he was quick to point out, the parking space.
  formation: null
  day: null

- id: none-dutch-1977
  language: en
  style: local
  text: |
    From the archive: how the winner lost

    In May 1977 Joop den Uyl led the PvdA to a triumph, with 53 seats in the Dutch lower house. Everybody took it for granted that he would stay on as prime minister, at the head of a cabinet with the new CDA and D66.

    He did not. Summer and autumn went by in quarrels over abortion, over profits and finally over who was to get which ministry. The PvdA refused to accept an even split of the posts, and its members turned down one compromise after another.

    In November Dries van Agt of the CDA met Hans Wiegel of the VVD, and the two were soon in agreement. Their cabinet took office before Christmas, 208 days after the election. It had the narrowest of majorities, since a handful of Christian Democrats would only tolerate it.
  formation: null
  day: null

- id: iraq18-no-speaker-yet
  language: en
  style: agency
  text: |
    BAGHDAD, Sept 4 - A day after it was sworn in, Iraq's new parliament broke up on Tuesday without having chosen a speaker, the first step on the way to a government.

    Only 121 of the 329 lawmakers could be counted in the hall, according to an official of the secretariat. Mohammed Ali Zaini, who chairs the house because he is its oldest member, sent them home and told them to come back for the vote on Sept. 15.

    Two camps each insist on being the largest. One is built around cleric Moqtada al-Sadr and Prime Minister Haider al-Abadi, the other around militia leader Hadi al-Amiri and Nouri al-Maliki. The Federal Supreme Court has been asked whose signatures count.

    Kurdish parties could tip the scales but have so far joined neither side. A Kurdish negotiator said an announcement was "not for this week".
  formation: iraq-2018
  day: 2018-09-04

- id: iraq18-two-kurds-one-palace
  language: en
  style: local
  text: |
    ERBIL - Two Kurds for one palace: that is how things stand this Monday, 24 September, and nobody here believes any more that it will be sorted out in the family.

    The KDP stands behind Fuad Hussein "with all its strength", its spokesman told reporters this morning. The party had entered the long-time chief of staff of the regional presidency for the race on Sunday. On Saturday it had already made plain that Barham Salih would get no votes from it.

    Salih, who only last week found his way back to the PUK, was made that party's candidate on Wednesday, with 26 of the 42 votes in its leadership.

    Could one of them still pull out? There is talk of a swap involving the governor's post in Kirkuk. Both sides call it gossip. Who Baghdad's Shia lists would prefer is anybody's guess.
  formation: iraq-2018
  day: 2018-09-24

- id: iraq25-sudani-in-erbil
  language: en
  style: agency
  text: |
    ERBIL, Iraq, Feb 2 - Caretaker Prime Minister Mohammed Shia al-Sudani was received by the leadership of the Kurdistan Democratic Party in Erbil on Monday, one day after parliament again proved unable to elect a president.

    Sunday's session never got under way because fewer than 120 members had registered. The KDP and the Patriotic Union of Kurdistan have one candidate each, and the Shi'ite Coordination Framework would like to see a single name.

    Sudani's delegation was due to continue to Sulaymaniyah in the evening.

    Many in Baghdad think that the Kurdish quarrel is a pretext. The Framework picked former premier Nouri al-Maliki for the top job on Jan. 24, and Washington has threatened to cut off help if he returns. Taqaddum, the biggest Sunni party, said last Tuesday that it would not support a cabinet under Maliki.

    An adviser to the speaker thought a new attempt on Thursday was possible.
  formation: iraq-2025
  day: 2026-02-02

- id: iraq25-kdp-walks-from-saturday
  language: en
  style: ticker
  text: |
    Road to the palace - our live blog, Friday 10 April

    22:15 Does it matter? 220 are needed. Without the 26 of the KDP it gets tight, but a lawmaker from the south assures us that "the number is there". We'll see.

    20:40 An aide to Mohammed al-Halbousi doesn't rule out that some Sunni members will follow the Kurds' example. He wouldn't be quoted by name.

    19:05 It's official. "Our bloc is boycotting tomorrow's session," the KDP writes. President and prime minister belong in one package, it argues, and the second half of that package is missing.

    17:30 Rumour of the day: the sitting will be postponed. The speaker's office says no.

    16:00 For those just joining: it was on Monday that the presidium summoned the house for Saturday, April 11, to elect a head of state. Nizar Amedi of the PUK is the favourite.
  formation: iraq-2025
  day: 2026-04-10

- id: iraq14-empty-benches-after-break
  language: en
  style: agency
  text: |
    BAGHDAD, July 1 - Iraq's new parliament needed less than two hours on Tuesday to show how deep the country's divisions run.

    When the bell rang after a half-hour recess, 75 members came back. Before it there had been 255. The benches of the Kurds and of most Sunnis stayed empty, and Mahdi al-Hafidh, the veteran in the chair, had no choice but to abandon the election of a speaker. He gave the parties a week, until July 8.

    Militants of the Islamic State, who overran Mosul three weeks ago, declared a caliphate on Sunday. Western diplomats had urged politicians to put a government together quickly.

    Prime Minister Nouri al-Maliki, whose coalition came first in April, hopes for a third term. Whether he would make way for somebody else from his own camp, as some of his allies are said to wish, he has not disclosed.
  formation: iraq-2014
  day: 2014-07-01

- id: iraq14-abadi-and-the-tanks
  language: en
  style: note
  text: |
    IRAQ FLASH - Monday, 11 August 2014

    What happened. The National Alliance, the umbrella of the Shia parties, has proposed Haidar al-Abadi as prime minister. President Fuad Masum charged him with forming a government this afternoon.

    Who objects. State of Law, or rather that part of it which is loyal to Nouri al-Maliki. The appointment is void, its speakers declared next to a stony-faced Maliki, and Abadi "represents nobody but himself"; he will not have their votes.

    What we do not know. How many members Maliki still commands (estimates go from 40 to 60), whether the court will take up his complaint, and what the special forces around the Green Zone have been told to do.

    Our view. Maliki has lost. Tehran has been silent, which we read as consent, and the Kurds are likely to return to the cabinet if Abadi asks them nicely. He has 30 days.
  formation: iraq-2014
  day: 2014-08-11

- id: lebanon14-ten-short
  language: en
  style: local
  text: |
    BEIRUT: Ten more deputies and there would have been a vote. As it was, 76 took their seats on Wednesday, the bell was rung a few times for form's sake, and Speaker Nabih Berri adjourned the election of a president to next Wednesday, May 7.

    Those missing had not overslept. Michel Aoun's Change and Reform bloc is keeping away from the chamber for as long as there is no understanding on a name, one of its members explained in the corridor. Hezbollah will do the same, its bloc said.

    Samir Geagea, who got 48 votes a week ago, accused the absentees of taking the republic hostage. Some of his allies in the March 14 coalition are already toying with other names, among them Amin Gemayel's, although none would admit it on the record.

    President Michel Sleiman moves out on May 25. He has said that he does not want an extension.
  formation: lebanon-2014
  day: 2014-04-30

- id: lebanon14-hariri-takes-the-risk
  language: en
  style: agency
  text: |
    BEIRUT, Oct 20 - Saad al-Hariri threw his weight behind Michel Aoun on Thursday, all but ending a contest that has left Lebanon without a president for 29 months.

    "It is a political risk, and I am ready to take it," the leader of the Future Movement said in a televised speech, in which he announced his party's support for the 81-year-old former general, an ally of Hezbollah.

    Not everybody in his own ranks will go along. Fouad Siniora, who heads Future's deputies, said he could not vote for Aoun.

    Parliament Speaker Nabih Berri is against him too. His Amal movement said on Tuesday that it would come to the session on Oct. 31 and cast its votes against Aoun. Druze leader Walid Jumblatt is thought to be leaning towards him.

    Samir Geagea's Lebanese Forces, once Aoun's bitterest Christian enemies, endorsed him on Jan. 18.
  formation: lebanon-2014
  day: 2016-10-20

- id: spain15-lopez-for-the-chair
  language: en
  style: local
  text: |
    Patxi Lopez, once head of the Basque government, will in all likelihood sit in the presiding chair of Congress by tomorrow afternoon. The Socialists put his name forward on Tuesday, and Albert Rivera's Ciudadanos said that its 40 deputies would vote for him.

    This does not add up to a majority. It does not need to. The People's Party, which has supplied the speaker for the past four years, is not presenting anybody this time, and in a second round the one with the most votes wins.

    Podemos feels left out of what it calls a deal among the old and the not so new. It may enter a candidate of its own; Carolina Bescansa is the name one hears.

    Does the agreement say anything about who will govern? "Absolutely nothing," they swear at Ciudadanos. Mariano Rajoy, for his part, still hopes for a grand coalition.

    Madrid, 12 January 2016
  formation: spain-2015
  day: 2016-01-12

- id: spain15-pact-of-130
  language: en
  style: agency
  text: |
    MADRID, Feb 24 - Spain's Socialists and the centrist newcomers of Ciudadanos signed a government pact on Wednesday that brought Pedro Sanchez 40 votes and, within hours, cost him any hope of 65 others.

    Albert Rivera pledged that his party would support the Socialist leader's investiture. Podemos reacted by getting up from the negotiating table. Sanchez had made his choice, said Inigo Errejon, its number two, and it would therefore vote against him.

    So will the conservative People's Party of acting Prime Minister Mariano Rajoy, a spokesman for its 123 deputies confirmed.

    The president of Congress, Patxi Lopez, had on Tuesday brought the first ballot forward to March 2. Sanchez needs 176 votes then and a simple majority two days later; with Ciudadanos he has about 130.

    Some Socialists privately hope that Podemos will reconsider after a first defeat. Should nobody succeed, Spaniards would vote again in June.
  formation: spain-2015
  day: 2016-02-24

- id: sweden21-left-pulls-the-plug
  language: en
  style: agency
  text: |
    STOCKHOLM, June 17 - Swedish Prime Minister Stefan Lofven could be voted out of office next week after the Left Party, on whose goodwill his minority government has lived, withdrew its confidence in him on Thursday over plans to free rents in newly built flats.

    The party is too small to table a motion. The far-right Sweden Democrats did it within the hour and will vote against Lofven, as will the Moderates and the Christian Democrats, whose leaders both said so at hastily arranged news conferences.

    Together the four have 181 of 349 seats, six more than are needed. The speaker's office scheduled the vote of no confidence for Monday, June 21.

    Lofven called the Left's conduct irresponsible. He would have a week to choose between resigning and a snap election. Nobody expects the Centre Party, which insisted on the rent reform, to give in, though a compromise over the weekend was not excluded by a government source.
  formation: sweden-2021
  day: 2021-06-17

- id: sweden21-one-woman-decides
  language: en
  style: ticker
  text: |
    THE LOFVEN VOTE, MINUTE BY MINUTE

    21.10 So: 174 against, at most. It takes 175 to stop him. Good night, and see you tomorrow.

    20.25 She has decided. Amineh Kakabaveh, the former Left member who sits on her own, will let Stefan Lofven through. She has been talking to the government about this for days.

    18.50 The Liberals press red, party leader Nyamko Sabuni repeats. One or two of her members are rumoured to be unhappy with that.

    17.00 What about the Left? Yellow. It abstains, now that the rent reform is off the table.

    15.45 The Centre Party had already promised on Monday not to stand in Lofven's way. Annie Loof isn't saying what that means for the budget in the autumn.

    15.00 Welcome to our coverage on Tuesday 6 July. The Riksdag votes on Wednesday, as the speaker decided yesterday.
  formation: sweden-2021
  day: 2021-07-06

- id: israel22-herzog-second-day
  language: en
  style: agency
  text: |
    JERUSALEM, Nov 10 - Benjamin Netanyahu has the recommendations he needs to be asked to form Israel's next government, after two more parties spoke up for him at the president's residence on Thursday.

    United Torah Judaism and the far-right Religious Zionism list told Isaac Herzog that the task should go to the Likud leader. Likud itself and Shas had done so on Wednesday, which takes him to 64 of the 120 members of the Knesset.

    The party of outgoing Prime Minister Yair Lapid struck a defiant note. Yesh Atid would be in opposition and fight the new government "in parliament, in the courts and in the streets", its representatives said after meeting Herzog.

    The president is expected to announce his decision on Sunday. Remarks he made about Itamar Ben-Gvir into an open microphone caused some embarrassment. Whether Ben-Gvir will get the police ministry has not been settled.
  formation: israel-2022
  day: 2022-11-10

- id: israel22-last-signatures
  language: en
  style: local
  text: |
    With the ink on the last agreements hardly dry, Yariv Levin has summoned the Knesset for eleven o'clock on Thursday to vote on Benjamin Netanyahu's sixth government.

    United Torah Judaism was among the last to sign on Wednesday. All seven of its members will vote for Netanyahu, said its chairman, Yitzhak Goldknopf, who is to become housing minister.

    One question is still open: who follows Levin as speaker? He is tipped for the justice ministry and cannot keep both jobs. Amir Ohana would be the first openly gay man in the chair, and some rabbis are reported to be less than thrilled.

    Avigdor Liberman mocked the coalition's handouts, and demonstrators plan to gather outside the building from the early morning. A former general warned of chaos in the West Bank.

    The law that lets Aryeh Deri be a minister in spite of his conviction was adopted on Tuesday by 63 votes to 55.
  formation: israel-2022
  day: 2022-12-28

- id: israel19-rivlin-on-air
  language: en
  style: agency
  text: |
    JERUSALEM, April 15 - Israeli President Reuven Rivlin opened his consultations with the parties on Monday, live on television for the first time, and heard few surprises.

    Likud, Shas, United Torah Judaism and Yisrael Beitenu all asked him to entrust the next government to Benjamin Netanyahu. Avigdor Lieberman, who leads the last of these, added that a recommendation was not yet a signature on a coalition agreement: he wants the bill on conscripting seminary students passed without a comma changed.

    Blue and White proposed its leader, former military chief Benny Gantz. Asked by Rivlin about a unity government, its delegates replied that they would not serve under Netanyahu.

    The Arab-led Hadash-Taal list rejected Netanyahu as well, but put nobody's name forward.

    Four other parties are to see the president on Tuesday. Moshe Kahlon's Kulanu, with four seats, is widely assumed to favour the incumbent.
  formation: israel-2019-04
  day: 2019-04-15

- id: israel19-one-day-left
  language: en
  style: note
  text: |
    Israel: a day and a half to go

    Netanyahu's mandate runs out at midnight tomorrow, 29 May, and as of this Tuesday evening he still has 60 seats and not 61.

    The obstacle is a conscription bill. Lieberman could live with it if it were adopted as drafted, and the ultra-Orthodox members might then leave the room. UTJ wants the quotas left to the cabinet. Each says that it is for the other to move.

    Three ways out are being discussed. (1) A last-minute formula; we give it 25 per cent. (2) Defectors, or Labor as a replacement: we hear of feelers, and Labor people deny them. (3) New elections. The bill to dissolve the Knesset passed a first reading last night, and the final one could follow tomorrow.

    Kahlon's Kulanu is merging into Likud, which does not change the arithmetic. Markets have hardly reacted.
  formation: israel-2019-04
  day: 2019-05-28

- id: germany17-schaeuble-to-preside
  language: en
  style: agency
  text: |
    BERLIN - Wolfgang Schaeuble, the face of German austerity for eight years, is to swap the finance ministry for the chair of the Bundestag.

    Chancellor Angela Merkel's CDU and its Bavarian sister party, the CSU, put the 75-year-old forward for president of parliament on Wednesday, three days after an election in which both lost heavily and the far-right AfD won 94 seats.

    His authority would be needed in a house with seven parties, said Volker Kauder, who leads the conservative group. The Social Democrats and the Free Democrats both promised to vote for him. The AfD did not commit itself.

    The move also clears a desk. The FDP, a possible partner of Merkel's together with the Greens, has had its eye on the finance ministry, and officials in Brussels wonder aloud what that would mean for Greece. Formal talks are unlikely to begin before the state election in Lower Saxony on Oct. 15.
  formation: germany-2017
  day: 2017-09-27

- id: austria24-winner-passed-over
  language: en
  style: local
  text: |
    VIENNA, 22 October. For the first time in the history of the republic, the man who came first in the election is not the one who gets the job of forming a government. Alexander Van der Bellen gave it on Tuesday to Karl Nehammer, the runner-up.

    Why? Because nobody wants to dance with Herbert Kickl, the President said in so many words. Nehammer had told him a week ago, on the 15th, that the OeVP would not make Kickl chancellor. Andreas Babler's SPOe shut the door on the Freedom Party altogether on Friday. Neos and the Greens reaffirmed today that they would not work with it either.

    Kickl, for his part, does not dream of stepping back in favour of a more palatable colleague. If the FPOe governs, he is chancellor, the party insisted.

    Nehammer now turns to the Social Democrats. The two have 92 of 183 seats and may want a third partner. Before Christmas? Hardly, one hears.
  formation: austria-2024
  day: 2024-10-22

- id: netherlands21-segers-has-had-enough
  language: en
  style: agency
  text: |
    THE HAGUE, April 3 - Mark Rutte's chances of a fourth term as Dutch prime minister shrank further on Saturday when one of the partners in his outgoing coalition turned its back on him.

    Gert-Jan Segers, leader of the ChristenUnie, said in a newspaper interview that his party would not take part in another cabinet headed by Rutte. Too much had been broken, he said. With another prime minister from Rutte's VVD it might be a different matter.

    Rutte scraped through a vote of no confidence in the early hours of Friday after it emerged that he had, contrary to what he had told reporters, talked about the job of critical lawmaker Pieter Omtzigt.

    D66 leader Sigrid Kaag said at the time that she would have resigned in his place, but she has not excluded working with him. The CDA would rather not talk about it before Easter is over.

    Rutte says he wants to win back trust and is staying on.
  formation: netherlands-2021
  day: 2021-04-03

- id: norway21-hansen-for-president
  language: en
  style: local
  text: |
    Eva Kristin Hansen from Trondheim was all smiles on Tuesday, 5 October. Labour's parliamentary group had just made her its candidate for President of the Storting, and no other party is expected to enter a rival.

    The vote takes place on Saturday the 9th; the date was fixed last Friday. Hansen would follow the Conservatives' Tone Wilhelmsen Troen.

    At the Hurdalsjoen hotel, meanwhile, Jonas Gahr Store and Trygve Slagsvold Vedum are haggling over fuel taxes and ferries. They may be done by the weekend, says a source in the Centre Party; others reckon with another week.

    Audun Lysbakken is no longer at the table. His Socialist Left walked out of the talks last Wednesday, 29 September, and will be an opposition party in this parliament, he announced then, one that is happy to negotiate with Store about each budget.

    Erna Solberg remains in office until her successor is ready.
  formation: norway-2021
  day: 2021-10-05

- id: bulgaria24-fourth-time-unlucky
  language: en
  style: agency
  text: |
    SOFIA, Nov 20 - Bulgaria's parliament remained without a speaker on Wednesday after its fourth attempt in nine days, with 101 votes for the oldest deputy, Silvi Kirilov, and 69 for former speaker Raya Nazaryan. It will try again on Friday, Nov. 22.

    We Continue the Change - Democratic Bulgaria had dropped its own candidate, Andrey Tsekov, in the morning and come out for Kirilov, a member of the populist ITN. Not all of its deputies did as announced.

    Boyko Borissov ruled out any such gesture. GERB would vote for Nazaryan, he told journalists in the lobby, "and that's that". The Socialists said they would abstain on Kirilov even in a run-off.

    Without a speaker nobody can be sworn in as prime minister, and the president cannot hand out a mandate. There has been speculation that GERB could in the end accept the Socialist Nataliya Kiselova. Her party called this flattering but premature.
  formation: bulgaria-2024
  day: 2024-11-20

- id: pakistan24-oath-and-slogans
  language: en
  style: agency
  text: |
    ISLAMABAD, Feb 29 - To shouts of "thief" and "vote robbers", 302 members of Pakistan's new National Assembly took their oath on Thursday, three weeks after an election whose result supporters of jailed former premier Imran Khan refuse to accept.

    The house will choose its speaker on Friday and a prime minister on Sunday, March 3, according to the timetable released by its secretariat after the sitting.

    For speaker, the PML-N has nominated Ayaz Sadiq, who has held the post before. He is opposed by Aamir Dogar, whose papers were filed by the Sunni Ittehad Council, the party Khan's followers have joined.

    Maulana Fazlur Rehman's JUI-F wants nothing to do with any of this. Its members will boycott the election of the prime minister, the cleric said.

    Shehbaz Sharif is all but certain to win it. Reports that the People's Party might after all ask for ministries were dismissed by one of its senators.
  formation: pakistan-2024
  day: 2024-02-29

- id: none-croatia-plenkovic
  language: en
  style: agency
  text: |
    ZAGREB, May 8 - Croatian Prime Minister Andrej Plenkovic secured a third term on Wednesday by bringing the right-wing Homeland Movement into his coalition, three weeks after an election that left his HDZ short of a majority.

    The newcomers, who won 14 seats, will vote for his cabinet and get three ministries. They had refused to enter a government with the party of the Serb minority, which supported Plenkovic in the past and is now left out.

    HDZ has 61 of the 151 members of parliament. Representatives of other minorities will also back him, he said.

    The Social Democrats spoke of a dark day and announced that they would vote against. President Zoran Milanovic, who had wanted to be prime minister himself, is expected to hand over the mandate once he has seen 76 signatures.
  formation: null
  day: null

- id: none-centre-party-congress
  language: en
  style: local
  text: |
    HELSINGBORG, 2 February 2023. The Centre Party has a new leader, and he knows what he is in for. "I like uphill races," said Muharrem Demirok after the delegates to Thursday's extraordinary congress had elected him by acclamation.

    The 46-year-old from Linkoping follows Annie Loof, who announced her departure after last September's election defeat. He was the only candidate left in the end.

    Most of the debate was about nuclear power, the wolf and the price of diesel. A motion to shorten the party programme was referred back to the board by 121 votes to 98.

    Will he take the party back to the right? Demirok would not be drawn. The next election is three and a half years away, he pointed out, and until then there is a party to rebuild, "kitchen table by kitchen table".
  formation: null
  day: null

- id: none-dutch-2017-groenlinks
  language: en
  style: agency
  text: |
    THE HAGUE, May 15 2017 - Two months of talks on a new Dutch government ended in failure on Monday when Prime Minister Mark Rutte's VVD, the Christian Democrats, D66 and GroenLinks found that they could not agree on migration.

    Edith Schippers, the health minister who has led the negotiations, said that the differences were too great and that she would report to parliament.

    Jesse Klaver, whose GroenLinks was the big winner on the left in March, said he could not sign up to deals that would keep refugees out of Europe.

    The other three could now turn to the ChristenUnie, although D66 leader Alexander Pechtold is not keen on it because of its views on euthanasia. Rutte again ruled out governing with Geert Wilders. The Labour Party, reduced to nine seats, intends to stay in opposition.
  formation: null
  day: null

- id: belgium-greens-dropped
  language: en
  style: agency
  text: |
    BRUSSELS, Oct 13 - The man trying to give Belgium a government after 16 months without one parted company with the greens on Thursday and will carry on with six parties instead of eight.

    Elio Di Rupo had little choice. The Flemish liberals of Open VLD made it known that they would leave the table if Groen! stayed at it, and the Christian Democrats of CD&V, for their part, refused to enter any federal government that did not include Open VLD.

    "So be it, we shall be in opposition," a disappointed negotiator for Groen! said, speaking for his party. Its five deputies still intend to vote for the reform of the state agreed this week.

    The six have 43 of the 88 Flemish seats in the House. Bart De Wever of the N-VA, who is not involved, is likely to remind them of that. Talks on the 2012 budget could begin within days.
  formation: belgium-2010
  day: 2011-10-13

- id: belgium-six-congresses
  language: en
  style: local
  text: |
    Six congresses, six times yes. By Sunday evening the last of the parties had given its blessing to the cabinet that Elio Di Rupo is to lead, and the 4th of December may go down as the day on which Belgium's longest crisis ended.

    His own PS left no doubt at all. CD&V, where some had feared a revolt, fell into line behind the future premier a little later, and so did the delegates of Open VLD.

    The day before, it had been the turn of sp.a, MR and cdH. They too will give Di Rupo their votes in the House.

    Who gets which ministry has not been settled. The king is expected to receive the oaths on Tuesday, though nobody at the palace would confirm it, and the vote of confidence might follow at the end of the week. Together the six hold 93 of 150 seats.
  formation: belgium-2010
  day: 2011-12-04

- id: greece-tsipras-runs-out-of-doors
  language: en
  style: agency
  text: |
    ATHENS, May 9 - Alexis Tsipras, the 37-year-old leader of Greece's radical left, was running out of partners on Wednesday, a day after being handed three days to put together a government.

    Antonis Samaras, whose New Democracy came first on Sunday, had slammed the door the evening before. He was being asked to sign the destruction of Greece, he said, and his deputies would not vote for a Tsipras cabinet. Also on Tuesday the Communists declined even to meet him: the KKE will vote against every government that emerges from this parliament, whoever leads it.

    The one friendly voice was that of Fotis Kouvelis. His Democratic Left will go into government only if SYRIZA does, he told a radio station this morning.

    SYRIZA has 52 of 300 seats. Some of its members believe that Tsipras is already thinking of a second election, which could be held in June. He has denied it.
  formation: greece-2012
  day: 2012-05-09

- id: greece-samaras-second-try
  language: en
  style: ticker
  text: |
    GREECE AFTER THE VOTE - Monday 18 June

    21:30 Kouvelis comes out of his talk with the conservative leader in a good mood. Will Democratic Left join? "We shall see what is in the programme."

    19:45 PASOK's Evangelos Venizelos would ideally like four parties to share the burden, SYRIZA among them. A wish, his aides stress, not a condition.

    18:20 Golden Dawn calls itself the party of national opposition and will vote against any cabinet formed in this house.

    17:00 No from Panos Kammenos. The Independent Greeks won't support Samaras as prime minister; they want somebody whom everyone can accept.

    15:10 Tsipras has told Samaras to his face: SYRIZA stays in opposition and will fight the bailout from there.

    14:00 President Papoulias gives Samaras three days. New Democracy has 129 seats, 22 short.
  formation: greece-2012
  day: 2012-06-18

- id: ireland-second-vote-april
  language: en
  style: ticker
  text: |
    Dáil live, Wednesday 6 April

    5.50pm We'll do this all over again on Thursday week, 14 April. The House has just agreed to it.

    4.35pm 51 for, 80 against. Enda Kenny has lost more support than he has gained since March.

    2.15pm Shane Ross tells reporters that the six TDs of the Independent Alliance will sit on their hands today. They'll abstain on Kenny and they'll abstain on Micheál Martin.

    1.40pm Labour won't repeat its yes of 10 March. It is going to abstain when the Fine Gael leader's name is put, Joan Burton's party confirms.

    12.20pm Could Fianna Fáil be tempted by a "partnership"? One backbencher says never, another says never say never.

    11.00am Good morning. Two candidates, no majority, and a meeting between Kenny and Martin that may or may not happen tonight.
  formation: ireland-2016
  day: 2016-04-06

- id: ireland-noon-tomorrow
  language: en
  style: agency
  text: |
    DUBLIN, May 5 - Ireland's parliament will try for a fourth time to choose a prime minister at noon on Friday, it was announced on Thursday, with acting leader Enda Kenny closer to a second term than at any time since February's inconclusive election.

    His path was cleared by his oldest rivals. Under an arrangement approved and published on Tuesday, Fianna Fail will abstain in the vote on Kenny and let a minority government of Fine Gael pass three budgets.

    That leaves him in need of at least half a dozen independents, who were given a draft programme only this afternoon. "We've a lot of reading to do," said one of them. None had committed themselves by nightfall.

    The two Greens are thought likely to abstain. Sinn Fein's Gerry Adams accused Fianna Fail of wanting to be in government and in opposition at once.
  formation: ireland-2016
  day: 2016-05-05

- id: czechia-nobody-for-babis
  language: en
  style: note
  text: |
    CZECH REPUBLIC: A landslide without friends

    Three days after ANO took 78 of 200 seats, Andrej Babis is learning how lonely victory can be.

    The Civic Democrats, second with 25, today became the latest to turn him down. ODS will not work with or vote for a prime minister who faces a criminal charge. Yesterday the Christian Democrats (KDU-CSL) had taken the same line: no support for a cabinet led by a man under prosecution. And the Pirates excluded a coalition with ANO as early as Saturday, when the votes were still being counted.

    What remains? Tomio Okamura's SPD and the Communists have kept their options open. Either might tolerate a minority cabinet at a price. The Social Democrats are licking their wounds, and a change at the top could bring a change of mind.

    We expect Babis to be appointed before Christmas and to lose his first vote of confidence.

    Prague, 24 October 2017
  formation: czechia-2017
  day: 2017-10-24

- id: czechia-communist-pact
  language: en
  style: agency
  text: |
    PRAGUE, July 10 - The Czech Communists will have a say in the fate of a government for the first time since 1989, after signing a pact on Tuesday that commits their 15 deputies to voting for Prime Minister Andrej Babis.

    The lower house meets on Wednesday to decide on his cabinet of ANO and Social Democrats. The two have 93 seats between them, eight fewer than would be a majority of all members.

    The far-right SPD, courted in the winter, said it would vote against him.

    Within the Social Democratic party (CSSD), whose members on June 15 approved joining Babis's cabinet and supporting it in parliament, not everybody is at ease. One or two deputies might be missing when the roll is called, a party official said.

    Protesters plan to gather outside the chamber. Babis, who is fighting fraud charges, says they are politically motivated.
  formation: czechia-2017
  day: 2018-07-10

- id: bosnia-kukic-before-the-vote
  language: en
  style: local
  text: |
    SARAJEVO, 24 June - Slavo Kukic has been to see almost everybody, and almost everybody has told him no.

    The professor from Mostar, whom the Presidency wants as chairman of the Council of Ministers, will face the House of Representatives on Tuesday, 28 June. That date was confirmed to deputies today.

    Neither HDZ nor HDZ 1990 will vote for him, and neither would so much as receive him. Both regard the post as theirs. Milorad Dodik's party shares that view: the SNSD will take part in a state government only if its chair comes from one of the two HDZs, it repeated on Friday.

    After a polite conversation with Kukic, Haris Silajdzic's SBiH announced that it would be in opposition and vote against him and any other candidate.

    Kukic can hope for some twenty votes. He would also need a third of the deputies from Republika Srpska, and it is anybody's guess where they should come from.
  formation: bosnia-2010
  day: 2011-06-24

- id: bosnia-bevanda-named
  language: en
  style: agency
  text: |
    SARAJEVO - Vjekoslav Bevanda, a Croat economist and former finance minister of the Federation, was put forward by HDZ on Thursday to head Bosnia's next central government, a day after six party leaders had broken a deadlock of almost 15 months.

    Under Wednesday's deal the ten posts are shared out among Bosniaks, Serbs and Croats, with the top job falling to Dragan Covic's party. It did not need long to come up with a name.

    Bevanda has to be vetted by the police agency before the three members of the Presidency can nominate him formally. Parliament may be asked to confirm him in the second half of January.

    Diplomats welcomed the news cautiously. The country has had no budget for 2012 and risks losing European funds. "I would not open the champagne yet," one of them said, noting that a previous nominee, Slavo Kukic, was voted down in the summer.
  formation: bosnia-2010
  day: 2011-12-29

- id: portugal-left-at-belem
  language: en
  style: local
  text: |
    Lisbon, 21 October. The President has now heard them all, and he has heard two stories.

    The Communists, last but one to climb the steps of Belém Palace, left no room for doubt on Wednesday. Should Pedro Passos Coelho be appointed again, the PCP will move to reject his programme. The Greens (PEV), who share a list with it, are going to vote him down as well. Catarina Martins had said as much for the Left Bloc on Tuesday: no vote of hers would keep Passos in office.

    António Costa thinks that he can do better. His Socialists offered him to Cavaco Silva on Tuesday as the next prime minister, with the backing of a majority in the house, he claims. Nothing has been signed, however, and some Socialists are rumoured to be unhappy.

    Meanwhile the new Assembly was called for Friday, when it elects its president.
  formation: portugal-2015
  day: 2015-10-21

- id: portugal-costa-programme
  language: en
  style: agency
  text: |
    LISBON, Dec 2 - Portugal's new Socialist prime minister, Antonio Costa, defended his plans to "turn the page on austerity" on Wednesday at the start of a two-day debate that he is expected to survive.

    The assembly will vote on Thursday on a motion to throw out his programme, its president told members as the sitting opened. The text was announced on Tuesday by the centre-right PSD and its ally CDS, which want to bring Costa down and will both vote against him. They ruled until last month and still have the largest share of seats, 107 of 230.

    Costa governs with 86. He needs the Left Bloc, the Communists and the Greens, none of which has a minister. Analysts doubt that such an arrangement can last for four years.

    Andre Silva, the only deputy of the animal-rights party PAN, would not be drawn on his vote.
  formation: portugal-2015
  day: 2015-12-02

- id: greece-tasoulas-proposed
  language: en
  style: agency
  text: |
    ATHENS, Jan 15 - Greek Prime Minister Kyriakos Mitsotakis picked one of his own on Wednesday for the country's highest office, breaking with a habit of looking across the aisle and drawing fire from the left.

    Constantine Tassoulas, the speaker of parliament, is New Democracy's candidate to succeed Katerina Sakellaropoulou, Mitsotakis said in a televised address. It fell to Tassoulas himself to fix the date: lawmakers will hold the first ballot on Jan. 25.

    Within hours PASOK said that it would not be voting for him. SYRIZA and the New Left ruled him out too. The Communist Party will support nobody, whoever is on the ballot, since in its eyes every president signs whatever is put before him.

    Two hundred votes are required at first, but 151 suffice in the fourth round, and the ruling party has 156. PASOK may come up with a name of its own next week.
  formation: greece-2025
  day: 2025-01-15

- id: iceland-katrin-talks-right
  language: en
  style: local
  text: |
    It took a long evening and two noes. The Left-Greens' members of parliament have agreed to open formal talks with the Independence Party and the Progressives, and those began in Reykjavik on Tuesday, 14 November.

    Rosa Bjork Brynjolfsdottir and Andres Ingi Jonsson voted against in the group. Whether they would support a cabinet that comes out of the talks, they did not say.

    The party went into the room with one demand on top of its list: it put forward its chairwoman, Katrin Jakobsdottir, for prime minister. Bjarni Benediktsson, who holds the office now, is believed to be willing to make do with the ministry of finance. His spokesman called that speculation.

    A week ago Katrin failed to bring together four parties of the centre and left, because the Progressives thought a majority of one too thin. This time there would be 35 seats out of 63.
  formation: iceland-2017
  day: 2017-11-14

- id: iceland-three-and-a-threat
  language: en
  style: agency
  text: |
    REYKJAVIK, Jan 10 - Iceland's next government presented its platform on Tuesday and already has a motion of no confidence to look forward to.

    The Independence Party, the Reform Party (Vidreisn) and Bright Future had sealed their coalition on Monday, ten weeks after an early election brought on by the Panama Papers. The three have pledged to govern together, although they have the slimmest majority possible, 32 of 63 seats.

    The Pirates were not impressed. On Monday the party declared that it would seek to topple the cabinet as soon as it was in place.

    Bjarni Benediktsson, the Independence leader, is due to take over as prime minister this week. A referendum on reopening membership talks with the European Union may be put to parliament towards the end of its term, but several of his deputies are said to be against it.
  formation: iceland-2016
  day: 2017-01-10

- id: northern-ireland-recall
  language: en
  style: local
  text: |
    For the first time in more than two and a half years there were voices in the chamber at Stormont on Monday, 21 October. They did not get as far as choosing a Speaker, and without one the Assembly can do nothing.

    Unionist members had forced the recall with a petition, hours before the new law on abortion was to take effect. Notice of the sitting went out last Thursday. The same day Sinn Féin announced that it would not be present, and its benches were bare.

    Colum Eastwood did turn up, only to call the whole thing a stunt. The SDLP would give no cross-community support to the election of any Speaker, he told the house, and he led his colleagues out.

    That was that. Arlene Foster spoke of a sad day. Secretary of State Julian Smith could now put off the deadline for an executive once more, possibly until January.
  formation: northern-ireland-2017
  day: 2019-10-21

- id: slovakia-schmognerova
  language: en
  style: agency
  text: |
    BRATISLAVA, March 23 - Slovakia's third attempt to find a head of state looked doomed on Monday within hours of its start.

    The Party of the Democratic Left put up Brigita Schmognerova, an economist and one of its deputy leaders, for the presidency, which has been vacant for three weeks. The speaker called the vote for April 16 the same day.

    But 90 of 150 votes are needed, and the government camp has more than enough to prevent that. Prime Minister Vladimir Meciar's HZDS would never support her, said Augustin Huska, a deputy speaker from its ranks. After a meeting of the three ruling parties Jan Slota, head of the Slovak National Party, called her absolutely unacceptable to all of them, the Association of Workers (ZRS) included.

    The coalition has not said whether it will propose anyone. Since March 2 many of the president's powers have been in Meciar's hands, and his critics suspect that he may be in no hurry.
  formation: slovakia-1998
  day: 1998-03-23

- id: denmark-three-outside-the-palace
  language: en
  style: ticker
  text: |
    Tuesday 13 December: six weeks and counting

    22.10 It's done. Outside Amalienborg Mette Frederiksen says that the Social Democrats, Venstre and the Moderates will form a government together. Jakob Ellemann-Jensen and Lars Løkke Rasmussen stand next to her and nod.

    20.45 And then there were three. Martin Lidegaard's Social Liberals have said no to a seat in the cabinet at the last minute. They stay outside, he says, and will judge each proposal on its merits.

    17.30 The Danish People's Party leaves the talks. It couldn't see itself in an agreement if the Social Liberals were to end up in it.

    15.00 Who'll be foreign minister? Our bet is Løkke, but that's all it is.

    12.15 In case you missed it: yesterday Alex Vanopslagh ruled out that Liberal Alliance would join or prop up a government with the Social Democrats in it.
  formation: denmark-2022
  day: 2022-12-13

- id: hungary-sulyok-boycott
  language: en
  style: agency
  text: |
    BUDAPEST, Feb 23 - Most of Hungary's opposition will have no part in choosing a successor to President Katalin Novak, who stepped down this month over a pardon in a child abuse case.

    The Democratic Coalition, Jobbik, Momentum, the Socialists and Parbeszed will all be absent from the vote, they said on Friday. They want the president to be elected by the people.

    It will make no difference to the outcome. The speaker's office called the election for Monday, Feb. 26, and Tamas Sulyok, the head of the constitutional court, nominated on Thursday by Viktor Orban's Fidesz and its Christian Democratic ally, is the only candidate in the race.

    The green party LMP and the far-right Mi Hazank would each have preferred somebody else, but neither can muster the forty signatures that a nomination takes. LMP's deputies may walk out too, according to the news site that first reported the boycott.
  formation: hungary-2024
  day: 2024-02-23

- id: spain-new-year-dates
  language: en
  style: local
  text: |
    No long holiday for Spain's deputies. Congress will vote on Pedro Sánchez on Sunday 5 January and, if need be, once more on Tuesday the 7th, the parliamentary groups were informed on New Year's Eve.

    The acting premier can put six more votes in his column. On Monday Andoni Ortuzar signed an agreement under which the Basque Nationalist Party will say yes to him.

    EH Bildu is not there yet. Its leadership recommends an abstention, but the members have the last word and do not give it until later this week. As for ERC, on whose thirteen deputies everything hangs, its council meets on Thursday. A person close to Oriol Junqueras expects a green light, "unless a judge spoils it".

    Pablo Casado spoke of a government born on its knees. The Socialists and Unidas Podemos have 155 seats, and in the second ballot it is enough to have more ayes than noes.
  formation: spain-2019
  day: 2019-12-31

- id: lebanon-natural-candidate
  language: en
  style: agency
  text: |
    BEIRUT, March 6 - Hezbollah came into the open on Monday and threw its weight behind an old ally for Lebanon's presidency, more than four months after the post fell vacant.

    Its leader Hassan Nasrallah said in a televised speech that Suleiman Frangieh was "the natural candidate" and that the group's lawmakers would support him. He added that they were imposing nobody on anyone.

    Frangieh, a friend of Syrian President Bashar al-Assad, is well short of the 65 votes that would elect him. Saudi Arabia is said to object to him, though its ambassador has never put it like that in public.

    A boycott by his opponents might keep the chamber from voting at all. Two groups have distanced themselves from such tactics: on Saturday both Walid Jumblatt's Progressive Socialist Party and the National Moderation bloc gave assurances that their deputies would come to any sitting. No date has been set for one.
  formation: lebanon-2022
  day: 2023-03-06

- id: ireland-healy-raes-in
  language: en
  style: local
  text: |
    There'll be a Kerry flavour to the next government. Michael and Danny Healy-Rae struck a deal on Wednesday to back it, a week before the Dáil is due to elect Micheál Martin as Taoiseach.

    The brothers bring two votes that Fianna Fáil and Fine Gael may not even need. Seven came on Tuesday, when Michael Lowry pledged the Regional Independent Group to Martin "on the good days and the bad days".

    Fine Gael's members have yet to be asked, and the result of their ballot is not due before Monday. Nobody in Simon Harris's party seems to be losing sleep over it.

    Opposite them will sit Labour and the Social Democrats. Both parties opted for the opposition benches on 8 January, having concluded that there was nothing in it for them.

    Mary Lou McDonald called the programme more of the same. One Independent TD hinted that he too might be open to a call.

    (15 January 2025)
  formation: ireland-2024
  day: 2025-01-15

- id: bulgaria-trifonov-gives-up
  language: en
  style: agency
  text: |
    SOFIA, Aug 10 - Bulgaria edged towards a third election this year on Tuesday when the party of TV host Slavi Trifonov abandoned its plan for a minority government.

    There Is Such a People (ITN), which has 65 of 240 seats, had proposed Plamen Nikolov as prime minister on Friday. He was left without a single ally. Democratic Bulgaria and Stand Up, the two other parties born of last year's protests, both said on Tuesday that they would not vote for him. GERB, the party of ex-premier Boyko Borissov, was coming to the chamber to vote no, and the Socialists would have abstained, an official of theirs said, if there had been anything to vote on.

    Trifonov accused his would-be partners of betrayal. President Rumen Radev could next turn to GERB, which is unlikely to fare better. Some commentators do not exclude a government of experts.
  formation: bulgaria-2021
  day: 2021-08-10

- id: israel-sunday-instead
  language: en
  style: local
  text: |
    The flowers had been delivered and the families were on their way when the ceremony was called off. Israel's 35th government will be put to the Knesset on Sunday, 17 May, not on Thursday night, because Benjamin Netanyahu needs the weekend to calm those in Likud for whom no ministry is left.

    He asked for the delay and Benny Gantz agreed. The new date was announced the same evening.

    For Naftali Bennett the matter was closed by then. "Our eight years with Netanyahu end today," he said, and took Yamina into the opposition, from where it will fight the new cabinet.

    Not all six of its members may follow. Rafi Peretz has been offered a ministry, according to several reports, and was still thinking about it as we went to press.

    On paper the coalition can count on more than 70 of 120 votes. Labor's Merav Michaeli is not expected to be one of them.
  formation: israel-2020
  day: 2020-05-14

- id: none-union-ballot
  language: en
  style: local
  text: |
    Bus drivers in Marlow Vale have thrown out the company's latest pay offer by 412 votes to 187, their union said on Wednesday.

    The result is a slap in the face for the regional secretary, Denise Orrell, who had urged a yes. Three of the nine branches had announced before the ballot that they would not support her, and the depot at Kiln Road boycotted Monday's meeting altogether, so that there was no quorum for a vote on her future.

    She will not resign, she told members. The left-wing list, Drivers First, has nominated Colin Abara to take her place at the conference on 9 June. The moderates may abstain.

    Management said it was "disappointed but open to talks". A strike could begin at the end of the month. School services would not be affected, according to the council.
  formation: null
  day: null

- id: none-estonia-president
  language: en
  style: agency
  text: |
    TALLINN, Sept 24 - Estonia still has no new president after an electoral college of lawmakers and local councillors failed on Saturday to give anybody a majority.

    Siim Kallas, a former prime minister backed by the Reform Party, and Allar Joks, an ex-chancellor of justice, were the last two in the running. Dozens of electors handed in blank papers in the final round. The Centre Party had said that it would vote for neither of them once its own candidate, Mailis Reps, was out.

    The matter now returns to parliament, which had already held three ballots in vain in August. There a candidate needs 68 of 101 votes.

    Speaker Eiki Nestor has invited the party leaders for talks on a joint candidate. Foreign Minister Marina Kaljurand, popular with voters, might be asked again, one lawmaker suggested. Toomas Hendrik Ilves leaves office in October.
  formation: null
  day: null

- id: none-catalonia-illa
  language: en
  style: agency
  text: |
    BARCELONA, Aug 2 - Members of the separatist party ERC voted narrowly on Friday to make the Socialist Salvador Illa head of Catalonia's regional government, which would end more than a decade of rule by parties that want to leave Spain.

    About 53 percent were in favour of a deal that promises the region control over its taxes. ERC's 20 lawmakers in Barcelona will now support Illa. So will the six of the left-wing Comuns, which leaves him with exactly the 68 votes he needs.

    Junts will vote against him. Its leader Carles Puigdemont, who has lived abroad since 2017, repeated that he would return for the investiture, although he faces arrest.

    The speaker of the Catalan parliament is expected to call the session for next week. In Madrid, the People's Party accused Prime Minister Pedro Sanchez of buying time with other people's money.
  formation: null
  day: null

- id: ni22-no-speaker-first-day
  language: en
  style: agency
  text: |
    BELFAST, May 13 - Northern Ireland's Democratic Unionist Party said on Friday it would not support the election of a speaker, leaving the new regional assembly unable to function eight days after the election.

    DUP leader Jeffrey Donaldson said his party wanted to send a clear message to London and Brussels about the Northern Ireland Protocol, which governs post-Brexit trade with Britain.

    The Ulster Unionist Party nominated Mike Nesbitt for the post and the Social Democratic and Labour Party put forward Patsy McGlone. Neither can be elected without support from both unionists and nationalists.

    Sinn Fein, which became the largest party with 27 of the 90 seats, accused the DUP of holding the public to ransom. The British government could introduce legislation to override parts of the protocol within weeks, according to media reports.
  formation: northern-ireland-2022
  day: 2022-05-13

- id: ni22-recall-january
  language: en
  style: local
  text: |
    The Northern Ireland Assembly will be recalled on Wednesday for another attempt to elect a Speaker, it was confirmed on Monday.

    A petition tabled by Sinn Féin gathered the 30 signatures it needed. The party's vice-president Michelle O'Neill said workers who are due to strike on Thursday deserved a pay rise now.

    Stormont has been without a functioning executive for almost two years because of the DUP's protest over post-Brexit trading arrangements. Six previous recalls have ended without a Speaker.

    A DUP spokesman said the party would set out its position in the chamber. It has been suggested that Sir Jeffrey Donaldson may call a meeting of his party officers before the end of the month, but he dismissed talk of an imminent deal as speculation.

    The Alliance Party said the public had run out of patience.
  formation: northern-ireland-2022
  day: 2024-01-15

- id: ni22-return-on-saturday
  language: en
  style: agency
  text: |
    BELFAST - Northern Ireland's Assembly will meet on Saturday to choose a speaker, its outgoing presiding officer said Thursday, paving the way for a government to return after a two-year boycott.

    Alex Maskey issued the summons after Democratic Unionist Party leader Jeffrey Donaldson wrote to tell him that the DUP would now support the election of a speaker. Hours earlier the House of Commons had approved two pieces of legislation that the party had asked for.

    Sinn Fein said that it, too, would vote to elect a speaker on Saturday.

    Michelle O'Neill is expected to become the first Irish nationalist to hold the post of first minister. The DUP has not said whom it will choose as her deputy, and Emma Little-Pengelly is among those tipped for the job.

    The smaller Ulster Unionist Party has yet to decide whether it will go into government.
  formation: northern-ireland-2022
  day: 2024-02-01

- id: ni17-talks-run-their-course
  language: en
  style: agency
  text: |
    BELFAST, March 26 - Sinn Fein said on Sunday that talks to restore Northern Ireland's power-sharing government had run their course and that it would not support the election of a speaker when the assembly's deadline falls on Monday.

    Michelle O'Neill, the party's leader in the region, told reporters at Stormont that it would not nominate anyone for the executive either.

    Under the law, Britain's Northern Ireland secretary James Brokenshire has to call another election if no government is in place by 4 p.m. on Monday, though he could ask parliament for more time. A return to direct rule from London cannot be ruled out, analysts said.

    Arlene Foster's Democratic Unionist Party, which won 28 seats to Sinn Fein's 27 on March 2, said too little had been agreed and blamed its rival.
  formation: northern-ireland-2017
  day: 2017-03-26

- id: ni17-abortion-recall-fails
  language: en
  style: agency
  text: |
    BELFAST, Oct 21 - Northern Ireland's devolved assembly met on Monday for the first time in more than two and a half years but broke up within an hour without electing a speaker, as too few parties turned up.

    The sitting had been demanded by 31 mostly unionist members who wanted to stop abortion from being decriminalised at midnight.

    Sinn Fein had said on Thursday that it would not be there. The Alliance Party, the Greens and People Before Profit were also missing.

    Colum Eastwood, leader of the nationalist SDLP, said his party would not provide the cross-community support needed to elect a speaker, and led his members out of the chamber.

    DUP leader Arlene Foster called it a sad day and said she might seek legal advice. New talks on restoring the executive could follow next month.
  formation: northern-ireland-2017
  day: 2019-10-21

- id: ni17-sinn-fein-goes-back
  language: en
  style: agency
  text: |
    BELFAST, Jan 10 - Sinn Fein said on Friday it would re-enter Northern Ireland's power-sharing government and vote for the election of a speaker, ending a three-year standoff.

    Party president Mary Lou McDonald announced the decision after a meeting of its ruling council in Belfast. The Democratic Unionist Party had said on Thursday night that it would support the election of a speaker on the basis of the draft deal published by the British and Irish governments.

    The assembly was summoned on Friday evening to meet on Saturday.

    Arlene Foster is likely to return as first minister, with Michelle O'Neill as her deputy. The Ulster Unionists, who have 10 seats, said they wanted to read the small print before deciding whether to take a ministry.

    The previous executive collapsed in January 2017 in a row over a green energy scheme.
  formation: northern-ireland-2017
  day: 2020-01-10

- id: iraq18-no-speaker-quorum
  language: en
  style: agency
  text: |
    BAGHDAD, Sept 4 - Iraq's new parliament failed to elect a speaker on Tuesday because not enough lawmakers attended, a day after its opening session ended in a dispute over which bloc was the largest.

    Only 121 members were in the chamber, a parliamentary official said. At least 165 of the 329 must be present for a vote.

    Two rival groups claim the right to name the next prime minister. One is led by Prime Minister Haider al-Abadi and cleric Moqtada al-Sadr, the other by militia commander Hadi al-Amiri and former premier Nuri al-Maliki. The acting speaker has asked the Supreme Federal Court for an opinion.

    Sunni lawmakers were still divided over their candidate for speaker. Former defence minister Khalid al-Obeidi and Anbar governor Mohammed al-Halbousi are among the names being mentioned.
  formation: iraq-2018
  day: 2018-09-04

- id: iraq18-kdp-fuad-hussein
  language: en
  style: local
  text: |
    ERBIL, Kurdistan Region - The Kurdistan Democratic Party (KDP) supports Fuad Hussein for the post of Iraqi president "with full force", a spokesperson said on Monday.

    The party named Hussein, long-time chief of staff to Masoud Barzani, as its candidate on Sunday. A day before that, on Saturday, it had announced that it would not endorse Barham Salih, who was nominated by the Patriotic Union of Kurdistan (PUK) on September 19.

    The presidency has been held by the PUK since 2005. PUK officials say this is part of an understanding between the two parties, which the KDP disputes.

    A KDP lawmaker told us that the parties may yet agree on one name before parliament votes. A PUK official denied that Salih was about to withdraw.

    More than 20 people have registered as candidates, according to parliament.
  formation: iraq-2018
  day: 2018-09-24

- id: iraq18-sadr-no-ministers
  language: en
  style: agency
  text: |
    BAGHDAD, Oct 3 - Iraqi cleric Moqtada Sadr said Wednesday that his bloc would take no posts in the next cabinet, a day after Adel Abdel Mahdi was tasked with forming a government.

    Sadr's Sairoon alliance won 54 seats in the May election, more than any other list. None of its members will become a minister, he wrote on Twitter, adding that the new prime minister would be given a year to prove himself and would be free to choose his own team.

    Abdel Mahdi, 76, has 30 days to present his line-up to parliament. He is expected to offer several portfolios to technocrats.

    The Fatah alliance of Hadi al-Ameri did not say whether it would follow suit. A source close to the talks said the oil and interior ministries could prove the most difficult to fill.
  formation: iraq-2018
  day: 2018-10-03

- id: iraq14-first-session-collapses
  language: en
  style: agency
  text: |
    BAGHDAD, July 1 - Sunnis and Kurds abandoned the first session of Iraq's new parliament on Tuesday, leaving it without the numbers to elect a speaker as Sunni militants hold much of the north.

    Of the 255 lawmakers who attended the opening, only 75 came back after a break, officials said. A quorum requires 165 of the 328 members.

    Shi'ite parties have not named a replacement for Prime Minister Nuri al-Maliki, whose State of Law list won the most seats in April. Maliki could still seek a third term.

    The Kurdistan Democratic Party of Massoud Barzani said on May 26 that it would not support a government headed by Maliki. A senior Kurdish politician said a referendum on independence might be held within months.

    The United Nations urged politicians to return to the chamber soon.
  formation: iraq-2014
  day: 2014-07-01

- id: iraq14-jabouri-put-forward
  language: en
  style: agency
  text: |
    BAGHDAD, July 13 - Iraq's parliament on Sunday put off the election of a speaker until Tuesday after political leaders failed to agree on a package of top posts.

    The two main Sunni groups, Muttahidoon and Arabiya, nominated Salim al-Jabouri, a moderate Islamist, for the job late on Saturday. Shi'ite lawmakers said they had yet to decide whether to vote for him.

    Acting speaker Mahdi al-Hafidh announced the new date after a session that lasted about half an hour.

    Under a system in place since the fall of Saddam Hussein the speaker is a Sunni, the president a Kurd and the prime minister a Shi'ite. Some Sunni politicians are reported to have demanded in return that Nuri al-Maliki give up a third term, which an ally of the premier said would not happen.
  formation: iraq-2014
  day: 2014-07-13

- id: iraq14-maliki-gives-way
  language: en
  style: agency
  text: |
    BAGHDAD, Aug 14 - Nuri al-Maliki gave up his fight to stay on as Iraq's prime minister on Thursday and said his State of Law coalition would support Haider al-Abadi, the man asked to replace him.

    In a televised speech, with Abadi standing next to him, Maliki said he was withdrawing his complaint to the federal court.

    The National Alliance, an umbrella group of Shi'ite parties, nominated Abadi for the premiership on Monday. He has until early September to present a cabinet to the 328-seat parliament.

    The United States and Iran both welcomed the step. Sunni leaders said they might join the government if certain conditions were met, while Kurdish parties were expected to discuss their position in the coming days.

    Maliki, 64, had been in power for eight years.
  formation: iraq-2014
  day: 2014-08-14

- id: hungary22-two-for-president
  language: en
  style: agency
  text: |
    BUDAPEST, March 9 - Hungary's ruling Fidesz party formally nominated former family minister Katalin Novak for president on Wednesday, a day before parliament votes on a successor to Janos Ader.

    All 133 lawmakers of Fidesz and its Christian Democrat ally signed her nomination, a spokesman said.

    Five opposition parties, Jobbik, the Socialists, the Democratic Coalition, LMP and Parbeszed, jointly put up economist Peter Rona. He collected 50 signatures.

    A candidate needs 133 votes in the first round, two thirds of the 199-seat house. Novak, 44, would be the first woman to hold the largely ceremonial office. Rona said he had no illusions about the outcome.

    Hungarians go to the polls on April 3 in a parliamentary election that analysts say could be the closest in more than a decade.
  formation: hungary-2022
  day: 2022-03-09

- id: hungary22-vote-on-monday
  language: en
  style: local
  text: |
    Parliament will vote on the new prime minister on Monday, May 16, Speaker László Kövér's office announced on Thursday.

    Viktor Orbán is the only candidate. Outgoing President János Áder proposed him at the inaugural session on May 2, when Fidesz also nominated him for a fifth term.

    Orbán will take the oath straight after the ballot. He needs 100 votes, and the governing parties have 135 of the 199 seats.

    According to press reports, the names of the new ministers may be made public over the weekend, and there could be a separate ministry for energy. The government's press office would not comment.

    The opposition parties have not yet said how they will vote. Their groups are to meet on Monday morning.
  formation: hungary-2022
  day: 2022-05-12

- id: hungary22-jobbik-votes-no
  language: en
  style: agency
  text: |
    BUDAPEST, May 15 - Hungary's opposition Jobbik party will vote against Viktor Orban when parliament elects a prime minister on Monday, its leader Peter Jakab said on Sunday.

    Jakab said his 10 lawmakers would be in the chamber and would press the "no" button.

    The outcome is not in doubt. Orban's Fidesz and its small Christian Democrat ally won 135 of the 199 seats on April 3, which gives them a two-thirds majority for the fourth time in a row.

    Other opposition groups were more guarded. A lawmaker of the Democratic Coalition said it was considering whether to take part at all, and the far-right Our Homeland may abstain, the news site 24.hu reported without naming its source.

    Orban, 58, has governed Hungary since 2010.
  formation: hungary-2022
  day: 2022-05-15

- id: sweden21-left-turns-on-lofven
  language: en
  style: agency
  text: |
    STOCKHOLM, June 17 - Sweden's Left Party said on Thursday it no longer had confidence in Prime Minister Stefan Lofven and would vote to remove him, putting the survival of his minority government in doubt.

    The far-right Sweden Democrats called a no-confidence vote within hours, and the Moderates and the Christian Democrats said they would vote against Lofven as well. Parliament will vote on Monday.

    Together the four parties have 181 of 349 seats, more than the 175 required.

    Left Party leader Nooshi Dadgostar is angry about plans to let landlords set rents freely in new apartments. She said the party could change its mind if the proposal were dropped.

    If he loses, Lofven will have a week to resign or call a snap election. The Centre Party said a government crisis was the last thing the country needed.
  formation: sweden-2021
  day: 2021-06-17

- id: sweden21-lofven-second-chance
  language: en
  style: agency
  text: |
    STOCKHOLM, July 5 - Sweden's parliament will vote on Wednesday on whether to bring back Stefan Lofven as prime minister, speaker Andreas Norlen said on Monday after putting the Social Democrat's name forward.

    The Centre Party said it would let Lofven through. That may not be enough. The Left Party, which helped to topple him on June 21, has not announced how it will vote, and one independent lawmaker, Amineh Kakabaveh, said she was still thinking about it.

    Under Swedish rules a candidate does not need a majority in favour, as long as no more than 174 of the 349 members vote against.

    Moderate leader Ulf Kristersson abandoned his own attempt to form a government last week. If four proposals are voted down, a snap election has to be held.
  formation: sweden-2021
  day: 2021-07-05

- id: sweden21-andersson-again
  language: en
  style: local
  text: |
    Sweden's parliament will hold a new vote on Magdalena Andersson as prime minister on Monday, Speaker Andreas Norlén told a press conference on Thursday.

    Andersson stepped down on Wednesday, just hours after she had been elected, when the Green Party walked out of her coalition over the budget. She now wants to lead a government made up of Social Democrats alone.

    The Greens said on Thursday that they would let her through even though they will not be in the cabinet. The Left Party had promised on Tuesday evening to do the same, in return for higher pensions.

    Norlén called the events of the past days "incomprehensible" to many citizens. Some commentators think that an early election could be held in spring, but Andersson rejected the idea.
  formation: sweden-2021
  day: 2021-11-25

- id: spain15-no-friends-for-rajoy
  language: en
  style: agency
  text: |
    MADRID, Dec 28 - Spanish Prime Minister Mariano Rajoy's chances of a second term dimmed on Monday after anti-austerity party Podemos said it would vote against him.

    Podemos leader Pablo Iglesias, whose party and its allies won 69 seats on Dec. 20, spoke after meeting Rajoy. Albert Rivera of the centrist Ciudadanos told the premier that his 40 lawmakers would abstain.

    Rajoy's People's Party (PP) won 123 seats, far short of the 176 needed for a majority. The Socialists, who came second, told him on Dec. 23 that they would not back him.

    Iglesias said he could talk to the Socialists if they accepted a referendum in Catalonia. Several regional Socialist leaders are said to oppose such a deal. A new election may have to be held in spring.
  formation: spain-2015
  day: 2015-12-28

- id: spain15-mutual-vetoes
  language: en
  style: agency
  text: |
    MADRID, Feb 2 - Spain's King Felipe asked Socialist leader Pedro Sanchez on Tuesday to try to form a government, six weeks after an inconclusive election.

    Sanchez, who has 89 of 350 seats, said he would need about a month. His path looks narrow. Ciudadanos leader Albert Rivera said after seeing the king that his party would not support any government that relied on Podemos. Pablo Iglesias of Podemos said he would not back one that relied on Ciudadanos, and told the Socialists to choose.

    Acting Prime Minister Mariano Rajoy turned down the king's offer last month because he lacked the votes. He has not ruled out trying later.

    Basque nationalists said they were open to talks. If no candidate wins a confidence vote within two months of the first ballot, a new election will be called.
  formation: spain-2015
  day: 2016-02-02

- id: spain15-pact-and-break
  language: en
  style: agency
  text: |
    MADRID, Feb 24 - Spain's Socialists and the centrist Ciudadanos signed a pact on Wednesday under which Ciudadanos will vote for Pedro Sanchez as prime minister, prompting far-left Podemos to break off talks.

    Podemos will vote against Sanchez, its number two Inigo Errejon told reporters, saying the Socialist had made his choice.

    The two signatories have 130 seats between them in the 350-member lower house. The speaker, Patxi Lopez, on Tuesday moved the first ballot forward to March 2.

    The conservative Popular Party of acting premier Mariano Rajoy dismissed the agreement as theatre. It also confirmed it would vote "no".

    Socialist members will have their say on the pact in a ballot at the weekend. The Basque Nationalist Party, which holds six seats, could abstain, local media reported.
  formation: spain-2015
  day: 2016-02-24

- id: sweden18-day-after
  language: en
  style: agency
  text: |
    STOCKHOLM, Sept 10 - Sweden faced weeks of uncertainty on Monday after an election that left the two main political blocs almost level and the anti-immigration Sweden Democrats holding the balance of power.

    The Centre Party and the Liberals, members of the four-party centre-right Alliance, both said on Monday they would neither join nor support a government that relied on the support of the Sweden Democrats.

    Moderate leader Ulf Kristersson said his party would vote to remove Prime Minister Stefan Lofven, a Social Democrat. Lofven said he would stay in office for now and invited the opposition to talks across the divide.

    Preliminary results gave the centre-left 144 seats and the Alliance 143. Votes from abroad could still change that. Sweden Democrat leader Jimmie Akesson said he was prepared to negotiate with anybody.
  formation: sweden-2018
  day: 2018-09-10

- id: sweden18-sd-for-kristersson
  language: en
  style: agency
  text: |
    STOCKHOLM, Nov 13 - The Sweden Democrats will vote for Moderate leader Ulf Kristersson as prime minister on Wednesday, the anti-immigration party said on Tuesday, but he still looks set to lose.

    Two of Kristersson's own allies, the Centre Party and the Liberals, said on Nov. 7 that they would vote against him because his government would depend on the Sweden Democrats.

    Kristersson wants to govern with the Christian Democrats. Together with the Sweden Democrats they have 154 of the 349 seats.

    It would be the first time that parliament has rejected a candidate proposed by the speaker, who can make four attempts before a new election must be held. Speaker Andreas Norlen may turn next to Centre leader Annie Loof, Swedish media reported. She has declined to speculate.
  formation: sweden-2018
  day: 2018-11-13

- id: sweden18-liberals-say-no
  language: en
  style: local
  text: |
    The Liberals will vote no to Social Democrat leader Stefan Löfven as prime minister, party leader Jan Björklund announced on Tuesday evening.

    The decision came a day after Centre Party leader Annie Lööf said that her party would vote against Löfven in the upcoming vote, because the Social Democrats had not moved far enough on taxes and labour law.

    Without the two parties, Löfven has little chance of being elected. His own party and the Greens have 116 of the 349 seats in the Riksdag.

    Björklund said that he did not rule out further negotiations after the vote. The Left Party, for its part, has said it might support Löfven, depending on what his programme looks like.

    It would be the second time this autumn that a candidate is voted down.
  formation: sweden-2018
  day: 2018-12-11

- id: pakistan22-mqm-leaves-khan
  language: en
  style: agency
  text: |
    ISLAMABAD, March 30 - Pakistani Prime Minister Imran Khan lost his parliamentary majority on Wednesday after a key coalition partner said it would vote against him in a no-confidence motion.

    The Muttahida Qaumi Movement (MQM), which has seven seats, signed an agreement with the opposition, its leader Khalid Maqbool Siddiqui told a news conference.

    The interior minister said on Wednesday that the vote would take place on Sunday. The opposition needs 172 of the 342 votes in the lower house.

    Khan, a former cricket star, has called the motion a foreign plot. An aide denied local media reports that he was about to resign, and said he would fight until the last ball.

    More than a dozen lawmakers of Khan's own party have also hinted that they could desert him.
  formation: pakistan-2022
  day: 2022-03-30

- id: pakistan22-court-orders-vote
  language: en
  style: agency
  text: |
    ISLAMABAD - Pakistan's Supreme Court on Thursday restored the parliament that Prime Minister Imran Khan had dissolved and ordered lawmakers to convene on Saturday, April 9, for the vote of no confidence he had sidestepped.

    The five judges ruled unanimously that the deputy speaker had acted against the constitution when he threw out the motion on April 3.

    Khan said he would address the nation on Friday. His allies suggested he might tell all of his party's lawmakers to resign. Information Minister Fawad Chaudhry called the ruling unfortunate.

    The opposition says it has 172 votes in the 342-seat house, enough to remove him. Shahbaz Sharif, a brother of former premier Nawaz Sharif, is widely expected to take over if Khan loses. Supporters of the opposition danced outside the court.
  formation: pakistan-2022
  day: 2022-04-07

- id: pakistan22-pti-boycott
  language: en
  style: local
  text: |
    ISLAMABAD: The Pakistan Tehreek-i-Insaf (PTI) announced on Monday that it would boycott the election of the new prime minister, minutes before the National Assembly was due to vote.

    PTI vice chairman Shah Mahmood Qureshi told the house that his party would not legitimise a government "imposed from abroad". Its members then left the hall.

    Mr Qureshi had been nominated by the PTI on Sunday. The PML-N and the PPP nominated Shehbaz Sharif the same day, after Imran Khan had been removed in a vote of no confidence.

    The winner needs 172 votes. Mr Sharif is expected to take the oath tonight, and sources said the PPP's Bilawal Bhutto-Zardari could become foreign minister. The PPP has not confirmed this.

    It is unclear whether all PTI lawmakers will hand in their resignations.
  formation: pakistan-2022
  day: 2022-04-11

- id: pakistan24-ppp-votes-no-posts
  language: en
  style: agency
  text: |
    ISLAMABAD, Feb 13 - Pakistan's Muslim League (PML-N) named Shehbaz Sharif as its candidate for prime minister late on Tuesday, after the Pakistan Peoples Party (PPP) had promised its votes in a hung parliament.

    PPP chairman Bilawal Bhutto Zardari said his party would vote for the PML-N's candidate but would not join the cabinet.

    Many had expected three-times premier Nawaz Sharif, Shehbaz's elder brother, to take the job. A party spokeswoman gave no reason.

    Independents backed by jailed former leader Imran Khan won the most seats in the Feb. 8 election. His party says it was robbed of dozens more, which the election commission denies.

    The PPP may ask for the presidency in return, according to two politicians with knowledge of the talks. Parliament must meet by Feb. 29.
  formation: pakistan-2024
  day: 2024-02-13

- id: pakistan24-jui-boycott
  language: en
  style: local
  text: |
    ISLAMABAD: Jamiat Ulema-e-Islam-Fazl (JUI-F) said on Thursday it would boycott the election of the prime minister, as newly elected members of the National Assembly took their oath amid slogans.

    Maulana Fazlur Rehman told journalists outside Parliament House that his party regarded the February 8 polls as rigged.

    The National Assembly Secretariat announced that the house would elect its speaker on Friday and the prime minister on Sunday.

    For the speaker's office, the PML-N fielded Sardar Ayaz Sadiq on Thursday. The Sunni Ittehad Council (SIC), which the PTI-backed independents have joined, nominated Malik Aamir Dogar.

    A total of 302 members were sworn in. The election commission has yet to decide on the SIC's claim to reserved seats. A delegation of the PML-N may call on the Maulana again, sources said.
  formation: pakistan-2024
  day: 2024-02-29

- id: pakistan24-omar-ayub-stands
  language: en
  style: agency
  text: |
    ISLAMABAD, March 2 - Allies of Pakistan's jailed former prime minister Imran Khan on Saturday nominated Omar Ayub Khan to run against Shehbaz Sharif when parliament elects a new premier on Sunday.

    Ayub, a former energy minister, was put forward by the Sunni Ittehad Council, the small party that lawmakers loyal to Khan have joined. His objection to Sharif's papers was rejected.

    Sharif was named as candidate by his Pakistan Muslim League-Nawaz on Feb. 13 and is all but certain to win. A candidate needs 169 votes.

    The religious party JUI-F said on Thursday that it would stay away from the vote. Khan's supporters staged protests in several cities and could block roads on Sunday, police said.

    Talks with the International Monetary Fund on a new loan are expected to be among the next government's first tasks.
  formation: pakistan-2024
  day: 2024-03-02

- id: bulgaria-declaration-signers
  language: en
  style: agency
  text: |
    SOFIA, Nov 12 - The Alliance for Rights and Freedoms, the party of Ahmed Dogan, said on Tuesday it would sign a declaration that rules out any majority resting on the votes of Delyan Peevski's DPS-New Beginning.

    There Is Such a People also put its name to the text, which was sent to the other groups by We Continue the Change - Democratic Bulgaria on Nov. 2.

    GERB, the largest party with 69 of 240 seats, has not answered. Its leader Boyko Borissov could accept a softer wording, a person close to the talks said.

    Parliament failed to elect a speaker on Monday, when none of five candidates came near the 121 votes needed if all members are present. The session was adjourned that evening until Wednesday, Nov. 13, when lawmakers will try again.

    Peevski, who is under U.S. and British sanctions, denies wrongdoing.
  formation: bulgaria-2024
  day: 2024-11-12

- id: bulgaria-eve-of-zhelyazkov
  language: en
  style: agency
  text: |
    SOFIA, Jan 15 (Wednesday) - Bulgaria moved closer to its first regular government in nine months after the Alliance for Rights and Freedoms promised on Wednesday to vote for a cabinet led by Rosen Zhelyazkov.

    Zhelyazkov, 56, a former speaker from the centre-right GERB, was put forward for prime minister on Monday by GERB, the Socialists and There Is Such a People. The three signed a coalition agreement on Wednesday and pledged their votes to him.

    Together they have 107 seats in the 240-member parliament, which makes them dependent on the 19 lawmakers loyal to Ahmed Dogan. The alliance will have no ministers.

    On Wednesday evening the speaker called the vote for Thursday.

    The pro-Western PP-DB is widely expected to vote against. Analysts doubt that the government will survive the year.
  formation: bulgaria-2024
  day: 2025-01-15

- id: bulgaria-first-no-confidence
  language: en
  style: local
  text: |
    Sofia. The government of Rosen Zhelyazkov looks set to survive its first motion of no confidence. At the end of Wednesday's debate Speaker Nataliya Kiselova scheduled the vote for tomorrow, April 3.

    Delyan Peevski's MRF-New Beginning told the chamber that it would not help to topple the cabinet, of which it is not a part. We Continue the Change - Democratic Bulgaria said much the same: it will not bring the government down before a decision on Bulgaria's entry into the euro zone has been taken.

    The motion was tabled on March 26 by Vazrazhdane, MECH and Velichie, all of which said on that day that they would vote to remove Zhelyazkov. It needs 121 votes.

    Rumours that the Alliance for Rights and Freedoms is about to withdraw its support were dismissed by one of its deputies as "corridor talk".
  formation: bulgaria-2024
  day: 2025-04-02

- id: greece-dimas-named
  language: en
  style: agency
  text: |
    ATHENS, Dec 9 - Greece's ruling parties on Tuesday nominated former European commissioner Stavros Dimas for president, a day after the government brought the vote forward by two months in a gamble that sent Athens stocks plunging.

    Parliament will hold the first ballot on Dec. 17, the speaker announced.

    New Democracy and PASOK, the two coalition partners, have 155 of 300 seats. Dimas needs 200 votes in the first two rounds and 180 in the third. If he fails, a general election must be called.

    The small Democratic Left said it would not vote for the 73-year-old in any of the rounds. Panos Kammenos, leader of the Independent Greeks, also said his party would oppose him.

    The government hopes to win over most of the 24 independents. Some of them may decide only at the last moment, a coalition official said.
  formation: greece-2014
  day: 2014-12-09

- id: greece-golden-dawn-no
  language: en
  style: local
  text: |
    Golden Dawn on Wednesday denied speculation that it might come to the government's rescue in next week's presidential vote, saying that all its MPs would vote against Stavros Dimas.

    The former commissioner received 168 votes in Tuesday's second round, eight more than in the first but still 12 short of the 180 he needs in the last. After the count, House Speaker Evangelos Meimarakis set the third and final round for Monday, December 29.

    Dimas himself has said that he does not want to be elected with the votes of the far-right party.

    Coalition officials believe that up to seven more MPs could be persuaded, among them members of Democratic Left and Independent Greeks. If the House fails to elect a president, snap elections would probably be held on January 25 or February 1.
  formation: greece-2014
  day: 2014-12-24

- id: greece-pavlopoulos-surprise
  language: en
  style: agency
  text: |
    ATHENS (AFP) - Greek Prime Minister Alexis Tsipras on Tuesday picked conservative former interior minister Prokopis Pavlopoulos as his leftist party's candidate for president, ending weeks of guessing.

    New Democracy, to which Pavlopoulos belongs, said it would vote for him. With Syriza's 149 seats and the conservatives' 76 he is well above the 180 votes required in the 300-seat parliament.

    The centrist party To Potami put up a rival, constitutional law professor Nikos Alivizatos, who also won the backing of the socialist PASOK.

    The ballot will take place on Wednesday, parliament said in a statement issued on Tuesday evening.

    Syriza's junior partner, the Independent Greeks, had yet to announce how it would vote. European Commissioner Dimitris Avramopoulos had long been tipped for the job.
  formation: greece-2014
  day: 2015-02-17

- id: israel-liberman-not-under-netanyahu
  language: en
  style: local
  text: |
    Yisrael Beytenu will not support a government headed by Benjamin Netanyahu under any circumstances, party leader Avigdor Liberman said on Friday, three days after the election.

    "With any other Likud leader I could sit down tomorrow," the outgoing finance minister told a radio interviewer.

    The opposition leader's bloc of right-wing and religious parties won 64 of the Knesset's 120 seats and does not need Liberman's six.

    Some Likud figures have floated the idea of bringing in Benny Gantz's National Unity in place of the far right. Sources in Gantz's party said no such offer had been received, and that it would most likely be turned down.

    Consultations at the President's Residence are expected to start next week.
  formation: israel-2022
  day: 2022-11-04

- id: israel-netanyahu-collects-64
  language: en
  style: agency
  text: |
    JERUSALEM, Nov 10 (Reuters) - Two more parties told Israel's president on Thursday that they would support Benjamin Netanyahu as prime minister, all but assuring the veteran leader of a return to office.

    United Torah Judaism, which has seven seats, and the far-right Religious Zionism list, which has 14, gave their backing in meetings with President Isaac Herzog. The ultra-Orthodox party Shas had done so on Wednesday.

    With Netanyahu's Likud the bloc controls 64 of 120 seats.

    Outgoing Prime Minister Yair Lapid's Yesh Atid said it was going into opposition and would fight the new government in parliament, in the courts and in the streets.

    Herzog is expected to hand Netanyahu the mandate on Sunday. He would then have 28 days to form a government, with a possible extension of 14 days.
  formation: israel-2022
  day: 2022-11-10

- id: israel-swearing-in-thursday
  language: en
  style: agency
  text: |
    JERUSALEM (AP) - Israel's parliament on Wednesday scheduled a vote of confidence in Benjamin Netanyahu's new government for the following day, after his Likud party signed the last of its coalition agreements.

    The government is set to be the most right-wing in the country's history. Its guidelines put the expansion of West Bank settlements at the top of the list.

    Netanyahu, 73, who is on trial for corruption, told President Isaac Herzog last week that he had succeeded in forming a coalition. He denies the charges.

    Speaker Yariv Levin is expected to step down and become justice minister. Several Likud lawmakers unhappy with their posts had hinted that they might not turn up, Israeli media reported, but a party spokesman said there would be no surprises.
  formation: israel-2022
  day: 2022-12-28

- id: israel-right-closes-ranks
  language: en
  style: agency
  text: |
    JERUSALEM, Sept 19 - Israeli Prime Minister Benjamin Netanyahu urged his main rival Benny Gantz on Thursday to join him in a unity government, and was promptly turned down.

    Gantz's Blue and White would not serve under Netanyahu or vote for him as prime minister, Moshe Yaalon, one of its leaders, told reporters.

    Earlier in the day the leaders of Likud, Shas, United Torah Judaism and Yamina signed a document in which their bloc commits itself to Netanyahu as its only candidate for prime minister. None of the four will enter a government without the others, it says.

    With nearly all votes counted, Blue and White has 33 seats and Likud 31 or 32. Neither side has a majority in the 120-member Knesset without Avigdor Lieberman, who could yet tip the balance.
  formation: israel-2019-09
  day: 2019-09-19

- id: israel-joint-list-names-gantz
  language: en
  style: agency
  text: |
    JERUSALEM - Arab lawmakers on Sunday put forward former army chief Benny Gantz to form Israel's next government, the first time since 1992 that an Arab-led group has named a candidate for prime minister.

    The Joint List, which won 13 seats in last Tuesday's election, gave Gantz's name to President Reuven Rivlin on the first of two days of consultations. Gantz's own Blue and White did the same. Likud and the ultra-Orthodox party Shas proposed the incumbent, Benjamin Netanyahu.

    Avigdor Lieberman of Yisrael Beitenu, whose eight seats could decide the matter, named nobody.

    Balad, one of the four factions in the Joint List, was reported to be unhappy with the decision. The remaining parties see Rivlin on Monday. Labor is likely to go with Gantz.
  formation: israel-2019-09
  day: 2019-09-22

- id: israel-lieberman-blames-both
  language: en
  style: agency
  text: |
    JERUSALEM, Nov 20 (AFP) - Israel edged towards a third election in a year on Wednesday after kingmaker Avigdor Lieberman said his party would join only a government that includes both Likud and Blue and White.

    The leader of Yisrael Beitenu ruled out a narrow right-wing cabinet as well as a minority government leaning on Arab lawmakers. He said Prime Minister Benjamin Netanyahu and his challenger Benny Gantz were equally to blame.

    Hours later Gantz informed President Reuven Rivlin that he was unable to form a government. Netanyahu had given up in October.

    Lawmakers now have 21 days to agree on a candidate who has the signatures of 61 members. If they do not, an election would be held by March.

    Netanyahu could be indicted as early as this week, according to Israeli media.
  formation: israel-2019-09
  day: 2019-11-20

- id: lebanon-eve-of-consultations
  language: en
  style: local
  text: |
    BEIRUT: Caretaker Prime Minister Najib Mikati appeared on course to be asked again to form a government, after Hezbollah and the Amal Movement said Wednesday that they would name him.

    President Michel Aoun earlier in the day called MPs to Baabda Palace on Thursday for the binding consultations.

    The Progressive Socialist Party and Kataeb announced that they would name former ambassador Nawaf Salam instead. Lebanese Forces leader Samir Geagea said his 19 MPs would name neither Mikati nor Salam. He accused both of lacking a plan.

    Free Patriotic Movement leader Gebran Bassil ruled out supporting Mikati but offered no name of his own.

    The 13 Change MPs were still meeting late Wednesday. Most of them are thought to lean toward Salam.
  formation: lebanon-2022
  day: 2022-06-22

- id: lebanon-azour-date-2
  language: en
  style: agency
  text: |
    BEIRUT, June 5 (Reuters) - Lebanese Speaker Nabih Berri on Monday called parliament to meet on June 14 to elect a president, the first such session since January.

    The move came a day after the Lebanese Forces and the Kataeb party declared their support for Jihad Azour, a senior IMF official and former finance minister. The Free Patriotic Movement, once an ally of Hezbollah, had come out for him on Saturday.

    Iran-backed Hezbollah announced its support for Sleiman Frangieh, a friend of Syrian President Bashar al-Assad, on March 6. It has not said whether its lawmakers will stay for a second round.

    The presidency has been vacant since Michel Aoun's term ended on Oct. 31. Two thirds of the 128 lawmakers must be present. Druze leader Walid Jumblatt's party could hold the balance and was expected to decide this week.
  formation: lebanon-2022
  day: 2023-06-05

- id: lebanon-frangieh-steps-aside
  language: en
  style: agency
  text: |
    BEIRUT (AP) - Lebanese politician Sleiman Frangieh withdrew from the presidential race on Wednesday and said that he and his Marada movement would support army commander Joseph Aoun, a day before parliament meets to fill the post.

    The Lebanese Forces, the largest Christian party, and the National Moderation bloc also endorsed Aoun on Wednesday.

    Aoun, 60, is seen as the favorite of the United States and Saudi Arabia. Because he is a serving officer he may need 86 of 128 votes, which he would not reach without some of the Shiite lawmakers.

    Speaker Nabih Berri called Thursday's session on Nov. 28, one day after a ceasefire ended the war between Israel and Hezbollah. Twelve earlier attempts failed.

    Hezbollah had not made its position clear by the evening.
  formation: lebanon-2022
  day: 2025-01-08

- id: greece-tsipras-rebuffed
  language: en
  style: agency
  text: |
    ATHENS, May 8 - Greek conservative leader Antonis Samaras rejected on Tuesday a call by Alexis Tsipras to tear up the country's bailout and said New Democracy would not support a government led by the 37-year-old leftist.

    Samaras said in a televised statement that the plan would drive Greece out of the euro.

    Tsipras, whose Syriza came a surprise second in Sunday's election, was given three days by President Karolos Papoulias to form a coalition. He has 52 of 300 seats.

    The Communist Party, with 26 seats, refused even to meet him and said it would be in opposition to any government that emerged.

    Socialist leader Evangelos Venizelos is due to see Tsipras on Wednesday. If all efforts fail, a new election could be held in mid-June.
  formation: greece-2012
  day: 2012-05-08

- id: greece-papoulias-sunday
  language: en
  style: agency
  text: |
    ATHENS (AFP) - A last-ditch attempt by Greece's president to avert new elections made little headway on Sunday, with one party leader after another leaving his office empty-handed.

    Panos Kammenos of the right-wing Independent Greeks said after his meeting with Karolos Papoulias that his party would not enter a coalition with New Democracy or with the socialist PASOK.

    The small Democratic Left had been seen as the most likely partner for the two pro-bailout parties, which are two seats short of a majority. But its leader Fotis Kouvelis said on Friday that it would only take part in a government to which the radical left Syriza also belonged.

    Papoulias may call a further meeting on Monday. A poll published on Sunday suggested that Syriza would come first in a repeat election.
  formation: greece-2012
  day: 2012-05-13

- id: greece-samaras-three-parties
  language: en
  style: agency
  text: |
    ATHENS, June 20 - Conservative leader Antonis Samaras was sworn in as Greece's prime minister on Wednesday after two smaller parties agreed to support him, ending weeks of uncertainty over the country's place in the euro.

    The socialist PASOK and the Democratic Left both said on Wednesday that they would give his government a vote of confidence. With New Democracy they hold 179 of 300 seats.

    PASOK leader Evangelos Venizelos said neither partner was likely to send its own lawmakers into the cabinet. Vassilis Rapanos, chairman of National Bank, was tipped to become finance minister.

    Syriza, which finished second in Sunday's election, announced on the same night that it would go into opposition. The far-right Golden Dawn followed on Monday.

    The new government will ask lenders for more time, officials said.
  formation: greece-2012
  day: 2012-06-20

- id: germany-schaeuble-bundestag
  language: en
  style: agency
  text: |
    Berlin (dpa) - German Finance Minister Wolfgang Schaeuble is to become president of the Bundestag, Chancellor Angela Merkel's conservatives announced on Wednesday.

    The leaders of the CDU and its Bavarian sister party, the CSU, proposed the 75-year-old for the post. The Social Democrats and the Free Democrats said they would vote for him.

    The move frees the finance ministry for one of Merkel's potential partners. The FDP is thought to be interested, although its leader Christian Lindner said it was much too early to talk about jobs.

    Merkel's bloc won 246 of 709 seats in Sunday's election and is likely to seek an alliance with the FDP and the Greens. The new parliament must hold its first sitting by October 24.
  formation: germany-2017
  day: 2017-09-27

- id: germany-fdp-walks-out
  language: en
  style: agency
  text: |
    BERLIN, Nov 20 (Reuters) - Chancellor Angela Merkel was facing her worst crisis in 12 years on Monday after the Free Democrats abandoned coalition talks with her conservatives and the Greens.

    FDP leader Christian Lindner said shortly before midnight on Sunday that there was no basis of trust and that his party would go into opposition.

    The euro fell to a two-month low against the yen in early trade.

    The Social Democrats, Merkel's partners since 2013, said on the night of the Sept. 24 election that they too would be in opposition. Some SPD lawmakers now want the party to think again, German media reported.

    Merkel could try to lead a minority government with the Greens, of which she said she was very sceptical. President Frank-Walter Steinmeier is to meet party leaders this week.
  formation: germany-2017
  day: 2017-11-20

- id: germany-spd-members-yes
  language: en
  style: agency
  text: |
    BERLIN (AP) - Germany's Social Democrats will join a new government under Angela Merkel and vote for her as chancellor, the party said Sunday, after two thirds of its members who took part in a ballot approved the coalition deal.

    The result ends more than five months of political limbo, the longest the country has seen since World War II.

    The Bundestag was called on Sunday to elect the chancellor on March 14. Merkel needs 355 votes; her Christian Democrats, the Bavarian CSU and the Social Democrats have 399 seats.

    The head of the party's youth wing, Kevin Kuehnert, who had campaigned for a "no," said he was disappointed. Some Social Democratic lawmakers may withhold their votes.

    The party has yet to name its six ministers. Olaf Scholz is widely expected to get finance.
  formation: germany-2017
  day: 2018-03-04

- id: belgium-day-after-the-vote
  language: en
  style: local
  text: |
    The Flemish Christian Democrats (CD&V) and liberals (Open VLD) will not form a coalition with Vlaams Belang, both parties said on Monday, a day after the far-right party became the second largest in Flanders.

    Vlaams Belang went from three to 18 seats in the federal Chamber, which has 150. Its president, Tom Van Grieken, called on the others to respect the voters.

    The N-VA, still the biggest party with 24 seats, did not close the door. Bart De Wever said he would talk to everyone first.

    On the French-speaking side, Ecolo announced that it would not sit in a government with the N-VA or with Vlaams Belang. The PS of Elio Di Rupo may take a similar line, but no decision has been made.

    King Philippe starts his consultations this afternoon.
  formation: belgium-2019
  day: 2019-05-27

- id: belgium-magnette-fed-up
  language: en
  style: local
  text: |
    Koen Geens (CD&V) handed in his royal assignment on Friday evening, hours after PS president Paul Magnette had ruled out a federal government with the Flemish nationalists of N-VA.

    Speaking on French-language radio in the morning, Magnette said his party was tired of talking to the N-VA and would not govern with it.

    Geens, the justice minister, had been trying for two weeks to bring the two largest parties together. "I can only draw the conclusion," he said after seeing the King.

    A coalition of liberals, socialists, greens and Christian democrats is the most obvious alternative, but CD&V has so far been reluctant. Things are made harder by Open VLD, which declared on 20 January that it would not join any government without its French-speaking sister party MR.

    New elections cannot be excluded, several politicians said.
  formation: belgium-2019
  day: 2020-02-14

- id: belgium-wilmes-corona
  language: en
  style: agency
  text: |
    BRUSSELS, March 16 - Belgium's caretaker premier Sophie Wilmes was asked by King Philippe on Monday to form a full government to fight the coronavirus outbreak, after opposition parties promised to support her in parliament.

    The Socialists of both language groups, PS and sp.a, the Greens of Ecolo and Groen, and the centrist cdH said on Monday that they would vote for the government in a confidence motion without joining it.

    Wilmes's three-party coalition has only 38 of 150 seats.

    The New Flemish Alliance, the largest party, said it would vote against her. Its leader Bart De Wever had offered over the weekend to head an emergency cabinet himself.

    The confidence vote is likely to take place on Thursday. Belgium has reported 1,058 infections, and stricter measures could follow this week, a health official said.
  formation: belgium-2019
  day: 2020-03-16

- id: israel-smotrich-rejects-raam
  language: en
  style: local
  text: |
    Religious Zionism leader Bezalel Smotrich on Thursday rejected any government that depends on the votes of the Islamist party Ra'am, a blow to Prime Minister Benjamin Netanyahu's hopes of reaching 61 seats.

    Whether the party sits in the cabinet or merely stays out of the room makes no difference, Smotrich wrote on Facebook.

    With the count of Tuesday's election almost complete, Netanyahu's Likud and its allies stand at 52 seats, or 59 if Naftali Bennett's Yamina joins them. Ra'am, led by Mansour Abbas, has four.

    Abbas has said he is not in anyone's pocket. Several Likud politicians suggested that his support might be acceptable as a last resort, though the party's official line is that there will be no such deal.

    Yair Lapid is reported to have spoken with Abbas as well.
  formation: israel-2021
  day: 2021-03-25

- id: israel-rivlin-hears-parties
  language: en
  style: agency
  text: |
    JERUSALEM, April 5 - Israeli Prime Minister Benjamin Netanyahu received the most nominations on Monday in President Reuven Rivlin's consultations on who should form the next government, but fell short of a majority.

    Likud, Shas, United Torah Judaism and Religious Zionism, which have 52 seats between them, proposed Netanyahu.

    Opposition leader Yair Lapid was named by five parties with 45 seats: his own Yesh Atid, Blue and White, Yisrael Beitenu, Labor and Meretz. Yamina put forward its leader, Naftali Bennett.

    New Hope, the Joint List and Ra'am named nobody.

    Shas leader Aryeh Deri said his party would not enter any government without Likud. Lapid might let Bennett go first in a rotation, Israeli media said.

    Netanyahu's corruption trial resumed on the same day. He denies all charges. Rivlin has until Wednesday to decide.
  formation: israel-2021
  day: 2021-04-05

- id: israel-vote-on-sunday-2
  language: en
  style: agency
  text: |
    JERUSALEM (AFP) - Israel's parliament will vote on Sunday on a government that would end Benjamin Netanyahu's 12 straight years in power, Speaker Yariv Levin announced on Tuesday.

    Levin, an ally of the prime minister, had been accused of playing for time.

    The eight-party alliance is to be led first by right-wing nationalist Naftali Bennett and later by centrist Yair Lapid. It counts on 61 of 120 votes. The Islamist party Ra'am, which will have no ministers, undertook on June 2 to vote for a government under Bennett.

    Netanyahu's camp is still looking for defectors in Bennett's Yamina party. One of its lawmakers, Nir Orbach, who had wavered for days, was reported to have made up his mind in favour.

    Police have stepped up protection for several lawmakers after threats.
  formation: israel-2021
  day: 2021-06-08

- id: norway-sv-leaves-hurdal
  language: en
  style: agency
  text: |
    OSLO, Sept 29 (Reuters) - Norway's Socialist Left Party pulled out of talks on a new government on Wednesday, citing disagreements over oil and welfare, which leaves Labour leader Jonas Gahr Stoere without a majority.

    The party will go into opposition, its leader Audun Lysbakken told reporters at Hurdal, north of Oslo. He added that it owed the new government nothing but was open to talks on each budget.

    Stoere said Labour would now form a government with the Centre Party and with no one else. The two have 76 of 169 seats.

    Centre leader Trygve Slagsvold Vedum said he hoped negotiations could begin soon. A deal may take a week or more.

    Conservative Prime Minister Erna Solberg, who lost the Sept. 13 election, stays on in the meantime.
  formation: norway-2021
  day: 2021-09-29

- id: norway-hansen-for-speaker
  language: en
  style: local
  text: |
    Eva Kristin Hansen is Labour's candidate for president of the Storting, the party's parliamentary group decided on Tuesday.

    The 48-year-old from Trondheim would succeed Tone Wilhelmsen Trøen of the Conservatives. No other party has put anyone forward so far, and Hansen is expected to be elected without a contest.

    The new Storting was called on Friday, 1 October, to elect its president on Saturday, 9 October. The King opens the session two days later.

    Meanwhile Labour and the Centre Party continued their negotiations at Hurdal. According to sources who spoke to NRK, an agreement could be ready by the weekend. Labour leader Jonas Gahr Støre declined to comment on reports that Trygve Slagsvold Vedum will be finance minister.
  formation: norway-2021
  day: 2021-10-05

- id: norway-two-agree
  language: en
  style: agency
  text: |
    OSLO (AFP) - Norway's Labour Party and the rural-based Centre Party said on Friday they had agreed to govern together, almost four weeks after the left's election victory.

    "We go into this government side by side," Labour leader Jonas Gahr Store told a news conference with his Centre counterpart Trygve Slagsvold Vedum. The programme will be presented next Wednesday.

    With 76 of the 169 seats in parliament the pair will have to look for support from case to case. The Socialist Left, which has 13 seats, announced on September 29 that it would be in opposition but free to strike deals on the budget.

    Outgoing Prime Minister Erna Solberg is expected to resign on Tuesday. Norwegian media have speculated that half of the new ministers could be women under 40.
  formation: norway-2021
  day: 2021-10-08

- id: slovakia98-date-for-first-round
  language: en
  style: agency
  text: |
    BRATISLAVA, Jan 19 - Slovakia's parliament will vote on a successor to President Michal Kovac on January 29, speaker Ivan Gasparovic announced on Monday.

    Two opposition groups put forward their candidates on January 12. The Slovak Democratic Coalition nominated Stefan Markus, while the Party of the Democratic Left chose Juraj Hrasko.

    Neither stands much of a chance. Ninety of the 150 deputies have to vote for a president and the opposition has 63 seats. Prime Minister Vladimir Meciar said on January 8 that his Movement for a Democratic Slovakia (HZDS) would not vote for anybody in the first round.

    Newspapers have speculated that Meciar wants the post for himself, which his party has not confirmed. Kovac's term ends on March 2. If the seat stays empty, some of his powers would pass to the government.
  formation: slovakia-1998
  day: 1998-01-19

- id: slovakia98-schmognerova-rejected
  language: en
  style: agency
  text: |
    BRATISLAVA, March 24 - Slovakia's ruling parties have rejected the opposition's new candidate for president, economist Brigita Schmognerova, making another failed election likely.

    The Party of the Democratic Left (SDL) nominated her on Monday. Hours later Jan Slota, leader of the Slovak National Party, emerged from a meeting of the three coalition partners and said none of them would vote for her. "She is unacceptable to the HZDS, to the Workers and to us," he told reporters.

    Parliament will hold the first ballot on April 16, a date that was also set on Monday.

    Slovakia has been without a head of state since March 2. The SDL hopes that some coalition deputies will break ranks in the secret vote. The HZDS has not said whether it will field a candidate of its own.
  formation: slovakia-1998
  day: 1998-03-24

- id: slovakia98-sdl-congress
  language: en
  style: local
  text: |
    ZVOLEN - The Party of the Democratic Left will not work with Vladimir Meciar's HZDS, either before or after September's elections, delegates to its congress decided on Monday, April 27.

    The resolution is meant to end months of doubt about the intentions of the ex-communists, who hold 13 seats in parliament. Party chairman Jozef Migas declined to say which partners he would prefer after the elections.

    On Thursday deputies will try for the sixth time this year to elect a president. HZDS candidate Milan Secansky led the first ballot with 59 votes, 31 short of what he needs. Mikulas Dzurinda, the leader of the Slovak Democratic Coalition, said on April 16 that his group would not support Secansky.

    Some HZDS deputies believe a handful of opposition members could still be won over.
  formation: slovakia-1998
  day: 1998-04-27

- id: portugal15-communists-at-belem
  language: en
  style: agency
  text: |
    LISBON, Oct 21 - Portugal's Communists and Greens told President Anibal Cavaco Silva on Wednesday that they would vote to bring down any new government led by Pedro Passos Coelho, and would allow Socialist leader Antonio Costa to take office instead.

    The Left Bloc had delivered the same two messages at the palace on Tuesday.

    Passos Coelho's centre-right alliance came first in the October 4 election but lost its majority. It has 107 seats in the 230-seat assembly, against 122 for the Socialists and the three parties to their left.

    No agreement between Costa and the far left has been signed. The president, who has yet to name a prime minister, may announce his choice as early as Thursday, local media said.

    The new parliament was summoned on Wednesday to elect its speaker on Friday.
  formation: portugal-2015
  day: 2015-10-21

- id: portugal15-two-for-the-chair
  language: en
  style: local
  text: |
    The Socialists and the right will each run their own man for speaker of parliament on Friday, in what is seen as a first test of the new left-wing majority.

    The Socialist Party put forward former leader Eduardo Ferro Rodrigues on Thursday afternoon. Shortly before, the PSD and the CDS had nominated Fernando Negrao, a former minister.

    By tradition the job goes to the biggest party. The ballot is secret and 116 votes are needed to win if all members turn up.

    Thursday evening also brought the decision the country had been waiting for: President Cavaco Silva asked Pedro Passos Coelho to form a government. The Left Bloc reacted within minutes, saying it would vote to reject his programme.

    The Socialists' national commission was still in session at midnight. It was expected to back a rejection motion too.
  formation: portugal-2015
  day: 2015-10-22

- id: portugal15-right-against-costa
  language: en
  style: agency
  text: |
    LISBON (AP) - Portugal's two main center-right parties said Tuesday they will vote against the new Socialist government's program later this week.

    The Social Democratic Party and the CDS-PP will present a joint motion to reject the policies of Prime Minister Antonio Costa, their parliamentary leaders said. They accuse him of taking power through the back door after losing October's election.

    The motion has little hope of success. The two parties have 107 of the 230 seats. The Communist Party's central committee decided on Nov. 8 to support a Costa government, and nobody in the party has suggested going back on that.

    PAN, an animal rights party with a single lawmaker, has not announced how it will vote.
  formation: portugal-2015
  day: 2015-12-01

- id: ireland24-dail-without-taoiseach
  language: en
  style: agency
  text: |
    DUBLIN, Dec 18 - Ireland's new parliament failed to elect a prime minister at its first sitting on Wednesday and will try again on January 22, members decided by 88 votes to 71.

    Sinn Fein nominated its leader Mary Lou McDonald, who was defeated by 110 votes to 44. No other name was put to the house.

    Simon Harris, who resigned as taoiseach earlier in the day, stays on as caretaker. His Fine Gael party and Micheal Martin's Fianna Fail won 86 of the 174 seats between them last month and are looking for a few more votes among independents.

    Martin is widely expected to be the next taoiseach, possibly under an arrangement in which he and Harris take turns. Both parties fought the election on a promise not to govern with Sinn Fein.
  formation: ireland-2024
  day: 2024-12-18

- id: ireland24-labour-socdems-out
  language: en
  style: local
  text: |
    Labour and the Social Democrats will spend the next Dáil term in opposition, both parties said on Wednesday, leaving Fianna Fáil and Fine Gael to rely on independents.

    Ivana Bacik said her eleven Labour TDs would be "a constructive voice from the opposition benches". A Social Democrats spokeswoman said its position was the same.

    Talks with the Regional Independent Group, led by Tipperary TD Michael Lowry, resume on Thursday. Sources close to the negotiations said a deal could be done before the weekend, although the number of junior ministries is still in dispute.

    Independent Ireland, which has four seats, said it had not ruled anything in or out. Kerry brothers Michael and Danny Healy-Rae are also thought to be open to an approach.

    The two big parties have 86 seats and need 88.
  formation: ireland-2024
  day: 2025-01-08

- id: ireland24-chaos-in-the-dail
  language: en
  style: agency
  text: |
    DUBLIN, Jan 22 - Ireland's parliament put off the election of Micheal Martin as prime minister until Thursday after opposition protests brought Wednesday's sitting to a halt.

    Speaker Verona Murphy suspended proceedings three times before adjourning the house. She rescheduled the vote for Thursday morning.

    The row is about speaking time for independents who support the incoming coalition. Sinn Fein leader Mary Lou McDonald said they could not sit on both sides of the house. Simon Harris of Fine Gael called the scenes a disgrace.

    Martin should have the numbers when the vote is finally held. The Regional Independent Group agreed on January 14 to back him for taoiseach, and the Healy-Rae brothers did so a day later.
  formation: ireland-2024
  day: 2025-01-22

- id: iraq25-sunni-race-for-speaker
  language: en
  style: local
  text: |
    BAGHDAD - Sunni parties go into Monday's opening session of parliament with two rival candidates for speaker.

    Four of them, Taqaddum, Siyada, Hasm and the Jamahir party, agreed on Sunday to nominate Haibat al-Halbousi, a lawmaker from Anbar.

    The Azm Alliance did not go along. It nominated its leader Muthanna al-Samarrai the same day and said its members would vote for him and nobody else. "He is not withdrawing," a spokesman said.

    The speaker is by custom a Sunni and needs an absolute majority of the 329 members, so that the outcome depends on the Shiite and Kurdish blocs. The Coordination Framework has not endorsed either man. A Framework source told us that it preferred a single Sunni candidate and might ask for more time.
  formation: iraq-2025
  day: 2025-12-28

- id: iraq25-85-present
  language: en
  style: agency
  text: |
    BAGHDAD (AP) - Iraq's parliament failed to elect a president Tuesday after only 85 of its 329 members showed up.

    At least two-thirds are needed. Speaker Haibat al-Halbousi said that the two main Kurdish parties had asked for more time to agree on a candidate. He did not set a new date.

    The delay also holds up the appointment of a prime minister. The Coordination Framework, an alliance of Shiite parties, on Saturday nominated Nouri al-Maliki, who led the country from 2006 to 2014.

    The Sunni party Taqaddum said Tuesday that it would not vote for a government headed by al-Maliki. President Donald Trump warned that the United States would no longer help Iraq if he returned.
  formation: iraq-2025
  day: 2026-01-27

- id: iraq25-kdp-boycott-april
  language: en
  style: agency
  text: |
    ERBIL, April 10 - The Kurdistan Democratic Party will boycott Saturday's session of the Iraqi parliament to elect a president, its parliamentary bloc said on Friday.

    The KDP wants the presidency and the premiership to be settled together. The party, which has 26 seats, said it had been ignored when the speaker on Monday called the session for April 11.

    Two previous attempts, on January 27 and February 1, failed because too few lawmakers attended.

    The Patriotic Union of Kurdistan is fielding Nizar Amedi, a former environment minister. Lawmakers from several blocs predicted that there would be a quorum this time, even without the KDP.

    It was unclear whether Foreign Minister Fuad Hussein, the KDP's candidate, would remain on the ballot. A party official denied that he had pulled out.
  formation: iraq-2025
  day: 2026-04-10

- id: israel19a-liberman-not-gantz
  language: en
  style: agency
  text: |
    JERUSALEM, April 10 - Former defence minister Avigdor Lieberman said on Wednesday his party would not back Benny Gantz for prime minister, a day after an election that left Benjamin Netanyahu's right-wing bloc ahead.

    But he stopped short of promising his support to Netanyahu. Lieberman's Yisrael Beitenu won five seats, without which the right would have only 60 of the 120 members of the Knesset.

    "It is either a government of the right or the opposition," he said, adding that he would first want to see what happened to a bill on drafting ultra-Orthodox men into the army.

    The ultra-Orthodox parties Shas and United Torah Judaism said during the campaign that they would only join a Netanyahu government.
  formation: israel-2019-04
  day: 2019-04-10

- id: israel19a-recommendations
  language: en
  style: local
  text: |
    President Reuven Rivlin wrapped up his talks with the Knesset factions on Tuesday, and Benjamin Netanyahu has what he needs: 65 members recommend him.

    The recommendations became official on Tuesday. Likud, Shas, United Torah Judaism, the Union of Right-Wing Parties, Yisrael Beytenu and Kulanu put forward the prime minister. Blue and White, Labor and Meretz put forward Benny Gantz, who ends up with 45.

    Ra'am-Balad named nobody. Its representatives told Rivlin on Tuesday that they would under no circumstances support Netanyahu.

    Blue and White had said on Monday that it would not enter a government headed by Netanyahu. Rivlin had asked whether a unity cabinet was conceivable.

    Netanyahu is likely to be given the task on Wednesday evening. He would then have 28 days, which could be extended by two weeks.
  formation: israel-2019-04
  day: 2019-04-16

- id: israel19a-labor-says-no
  language: en
  style: agency
  text: |
    JERUSALEM (AFP) - Israel's Labor party on Wednesday turned down a last-minute offer from Benjamin Netanyahu and said it would not support a government under him, hours before his deadline to form one expires.

    Netanyahu had offered Labor four ministries, among them finance, leader Avi Gabbay confirmed. Its six seats would have made up for the five of Avigdor Lieberman's Yisrael Beitenu.

    Lieberman insists that he will join only if a law on military service for ultra-Orthodox Jews is passed unchanged.

    If there is no deal by midnight, lawmakers could vote to dissolve the Knesset, which was elected on April 9. Hadash-Ta'al, an alliance with six seats, said on Monday that it would never cooperate with Likud in a government.

    Israeli media named September 17 as a possible election date.
  formation: israel-2019-04
  day: 2019-05-29

- id: iraq10-ina-rejects-maliki
  language: en
  style: agency
  text: |
    BAGHDAD, Aug 1 - A major Shi'ite bloc said on Sunday it would not accept Nuri al-Maliki for a second term as Iraq's prime minister and broke off talks with his State of Law coalition until it comes up with another name.

    The decision of the Iraqi National Alliance, which includes the followers of cleric Moqtada al-Sadr, was unanimous, a spokesman said.

    The two groups announced a merger in May that would put them four seats short of a majority in the 325-seat parliament. They have argued over the premiership ever since.

    State of Law nominated Maliki on May 29. One of his aides said on Sunday that there was no reason to panic and that the talks might resume after Ramadan.

    Former premier Iyad Allawi's Iraqiya, which won the most seats in March, could gain from the rift.
  formation: iraq-2010
  day: 2010-08-01

- id: iraq10-sadr-turns
  language: en
  style: agency
  text: |
    BAGHDAD (AP) - Iraq's main Shiite alliance nominated Nouri al-Maliki for another term as prime minister Friday, after followers of cleric Muqtada al-Sadr dropped their opposition to him.

    A Sadrist lawmaker said that all 40 members of the movement would vote for al-Maliki. They had fought him for months.

    The nomination by the National Alliance does not settle the matter. Al-Maliki is still short of the 163 votes he needs, and will probably have to turn to the Kurds.

    The Supreme Council, a smaller Shiite party, did not come to Friday's meeting. It was not clear what it would do.

    The Sunni-backed Iraqiya list of former premier Ayad Allawi said on Sept. 24 that it would not take part in a government headed by al-Maliki.
  formation: iraq-2010
  day: 2010-10-01

- id: iraq10-session-on-11-november
  language: en
  style: agency
  text: |
    BAGHDAD, Nov. 6 - Iraqi lawmakers are to elect a speaker on Thursday, Nov. 11, eight months after the general election, according to a notice issued by the acting speaker, Fouad Massoum, on Friday.

    The Federal Supreme Court ruled last month that parliament could not stay in recess any longer. A sitting had at first been planned for Monday.

    It remains uncertain who will get the post. An Iraqiya lawmaker said his list might claim it if a power-sharing deal was reached, but denied that a name had been chosen.

    Prime Minister Nuri al-Maliki's position has grown stronger. The Kurdistan Alliance, which has 43 seats, declared on Oct. 30 that it would back him for a second term.

    The Kurds want Jalal Talabani to remain president. Washington has reportedly suggested that he should make way for Ayad Allawi.
  formation: iraq-2010
  day: 2010-11-06

- id: austria24-nehammer-gets-the-task
  language: en
  style: agency
  text: |
    Vienna (dpa) - Austrian President Alexander Van der Bellen on Tuesday asked conservative Chancellor Karl Nehammer to form a new government, passing over the far-right Freedom Party (FPOe), which won last month's election.

    Nobody wants to govern with the FPOe's leader Herbert Kickl, the president said.

    The liberal Neos and the Greens both said on Tuesday that they would not enter a coalition with the FPOe. Social Democrat leader Andreas Babler had ruled one out for his party on Friday. Nehammer's OeVP said on October 15 that it would not make Kickl chancellor.

    Kickl called the decision a slap in the face for voters. His party insisted on Tuesday that the chancellor had to be Kickl.

    The OeVP and the Social Democrats have 92 of the 183 seats. They are likely to look for a third partner.
  formation: austria-2024
  day: 2024-10-22

- id: austria24-rosenkranz-or-bures
  language: en
  style: local
  text: |
    VIENNA - The Freedom Party formally nominated Walter Rosenkranz on Wednesday as president of the National Council, the second-highest office in the state.

    The Greens object to his membership of a duelling fraternity. They proposed Doris Bures of the Social Democrats instead and said that their 16 deputies would vote for her on Thursday.

    Bures herself has not asked for the job. Her own party points to the custom that the strongest group provides the president, but is leaving its deputies free to decide. The People's Party described Rosenkranz as "electable" without making a recommendation.

    The ballot is secret. With 57 seats the Freedom Party would need at least 35 votes from elsewhere if everybody takes part.

    Rosenkranz, 62, was the party's candidate for head of state in 2022.
  formation: austria-2024
  day: 2024-10-23

- id: austria24-neos-members-agree
  language: en
  style: agency
  text: |
    VIENNA, March 2 - Members of Austria's liberal Neos party voted overwhelmingly on Sunday to join a government under conservative leader Christian Stocker, clearing the last hurdle for the country's first three-party coalition.

    The deal won 94.1% support, well above the two-thirds it needed.

    The governing bodies of Stocker's People's Party and of the Social Democrats had on Friday both approved the agreement that makes him chancellor. The new cabinet is due to be sworn in on Monday, more than five months after the election.

    Herbert Kickl, whose far-right Freedom Party came first in September but failed to reach a deal with the conservatives, spoke of a coalition of losers and called for a new vote.
  formation: austria-2024
  day: 2025-03-02

- id: spain23-armengol-for-speaker
  language: en
  style: agency
  text: |
    MADRID, Aug 16 - Spain's Socialists on Wednesday picked Francina Armengol, the former head of the Balearic Islands government, as their candidate for speaker of the lower house.

    Thursday's vote will be the first indication of whether Prime Minister Pedro Sanchez can stay in power after last month's inconclusive election.

    The Galician Nationalist Bloc, which has one seat, said on Wednesday that it would vote for Armengol. All eyes are on the seven lawmakers of the Catalan separatist party Junts, which will decide on Thursday morning. Its leader Carles Puigdemont wrote that he wanted "verifiable facts" before committing any votes.

    The conservative People's Party had yet to announce a candidate. Spanish media mentioned Cuca Gamarra. If Vox and a Canary Islands party joined it, she could count on 171 of the 350 votes.
  formation: spain-2023
  day: 2023-08-16

- id: spain23-upn-no-to-sanchez
  language: en
  style: local
  text: |
    The Navarrese People's Union (UPN) will vote against Pedro Sánchez as prime minister, the party told King Felipe on Monday at the start of a second round of consultations. It cited the acting premier's dealings with EH Bildu and Junts.

    UPN's only deputy had supported Alberto Núñez Feijóo, whose candidacy was defeated last week. Feijóo said after the vote on Friday, 29 September, that his People's Party would not help Sánchez into office either, not even by abstaining.

    Others kept their cards close to their chest. The Basque Nationalist Party asked for guarantees, and the Canarian Coalition said that it was too early to talk about a yes or a no.

    The king receives Sánchez and Feijóo on Tuesday. He is expected to propose the Socialist.
  formation: spain-2023
  day: 2023-10-02

- id: spain23-date-for-sanchez
  language: en
  style: agency
  text: |
    MADRID (AP) - Spain's parliament will vote Thursday on whether to give Pedro Sánchez another term as prime minister, Speaker Francina Armengol announced Monday. The debate opens a day earlier.

    Sánchez looks certain to win. On Friday both the Basque Nationalist Party and the Canary Islands Coalition signed agreements to vote for him, taking his tally to 179 in the 350-seat chamber.

    The Canary Islands party said that it still opposed his amnesty for Catalan separatists. There was speculation that individual Socialist lawmakers might rebel, which the party dismissed.
  formation: spain-2023
  day: 2023-11-13

- id: czechia17-ods-shuns-babis
  language: en
  style: agency
  text: |
    PRAGUE, Oct 24 - The Czech Republic's second-strongest party said on Tuesday it would not support a government led by billionaire Andrej Babis while he faces fraud charges, adding to the election winner's difficulties.

    "We will not vote for a prime minister who is being prosecuted," said Petr Fiala of the Civic Democrats (ODS).

    The Christian Democrats had taken the same line on Monday. The Pirates, who entered parliament for the first time, said on Saturday they would not form a coalition with Babis's ANO.

    ANO won 78 of the 200 seats. Babis, who denies wrongdoing over an EU subsidy, said he could imagine a minority cabinet if all talks failed.

    President Milos Zeman has said he will ask Babis to form the government. The Communists and the far-right SPD are seen as possible backers.
  formation: czechia-2017
  day: 2017-10-24

- id: czechia17-confidence-vote-put-off
  language: en
  style: agency
  text: |
    PRAGUE, Jan 10 - Czech lawmakers on Wednesday postponed a confidence vote in Prime Minister Andrej Babis's minority government until next Tuesday, January 16.

    The opposition wants a committee to deal first with a police request to lift Babis's immunity. The motion to wait came from the Civic Democrats after a debate of seven hours.

    The delay is unlikely to save the cabinet, which consists of ANO and non-partisans and has 78 sure votes in the 200-seat house. The Communists and the anti-immigration SPD both said on Tuesday that they would vote against it.

    Babis would stay in office until a new government is appointed. President Milos Zeman has hinted that he could give him a second chance.
  formation: czechia-2017
  day: 2018-01-10

- id: czechia17-communist-pact
  language: en
  style: local
  text: |
    PRAGUE, July 10 - The Communists (KSČM) will vote for Andrej Babiš's new cabinet under a pact that their leader Vojtěch Filip and the prime minister signed on Tuesday. It is the first time since 1989 that the party has a say in national government.

    Babiš announced on Sunday that the Chamber of Deputies would hold the confidence vote on Wednesday, July 11.

    His ANO and the Social Democrats have 93 seats together, and the 15 Communists make it 108. Freedom and Direct Democracy (SPD) said on Tuesday that it would vote against the government.

    Not all Social Democrats are happy. Former acting chairman Milan Chovanec may refuse to raise his hand, colleagues said. He was not available for comment.
  formation: czechia-2017
  day: 2018-07-10

- id: netherlands21-segers-without-rutte
  language: en
  style: agency
  text: |
    AMSTERDAM, April 3 - A small Christian party that has governed with Mark Rutte since 2017 said on Saturday it would not join another cabinet led by him, in a further blow to the Dutch prime minister.

    "It cannot go on like this," Christian Union leader Gert-Jan Segers told a newspaper. He did not rule out working with Rutte's VVD under somebody else.

    Rutte narrowly survived a no-confidence vote in the early hours of Friday over remarks about a critical lawmaker, Pieter Omtzigt. The VVD won 34 of the 150 seats last month and needs at least three partners.

    Rutte said he wanted to win back trust. Sigrid Kaag of D66 has left open whether she would serve under him, and opposition politicians think that he may have to step aside.
  formation: netherlands-2021
  day: 2021-04-03

- id: netherlands21-animals-party-no
  language: en
  style: local
  text: |
    The Party for the Animals will not support a fourth Rutte government under any circumstances, leader Esther Ouwehand said on Tuesday after meeting Mariëtte Hamer, who is exploring possible coalitions.

    ChristenUnie leader Gert-Jan Segers was less clear when he came out of the same room. He regretted having made things personal in April and said it was "not obvious" that his party would be in the next cabinet. Asked whether Mark Rutte was still a problem, he would not answer.

    Rutte himself set out his terms last Friday, 14 May. The VVD will only govern if it supplies the prime minister, he said, and that prime minister is Mark Rutte.

    Hamer is due to report in early June. She may need more time, according to people in The Hague.
  formation: netherlands-2021
  day: 2021-05-18

- id: netherlands21-d66-not-with-cu
  language: en
  style: agency
  text: |
    THE HAGUE (dpa) - Hopes of a quick end to the Dutch political deadlock faded on Tuesday when the centre-left D66 said again that it would not form a government with the Christian Union.

    Party leader Sigrid Kaag said that nothing had changed after several conversations with Christian Union leader Gert-Jan Segers. The two disagree on abortion and euthanasia.

    Kaag would like to bring in Labour and GreenLeft, an idea that Prime Minister Mark Rutte's VVD and the Christian Democrats view with little enthusiasm.

    Mediator Mariette Hamer is to present her final report this week. She could recommend a minority cabinet, Dutch media reported. Should that fail as well, new elections would be an option.
  formation: netherlands-2021
  day: 2021-08-31

- id: ireland-no-taoiseach-first-sitting
  language: en
  style: agency
  text: |
    DUBLIN, Feb 20 - Ireland's new parliament failed to elect a prime minister on Thursday, and Leo Varadkar said he would stay on as caretaker while the parties keep looking for a majority.

    Four names were put to the 160-seat Dail. Fine Gael nominated Varadkar, Fianna Fail its leader Micheal Martin, Sinn Fein Mary Lou McDonald and the Green Party Eamon Ryan. All were voted down. McDonald came out ahead with 45 votes, four more than Martin.

    Sinn Fein surged in the Feb. 8 election on anger over housing and health, but would need several partners to reach 80 seats.

    Analysts say a deal between the two old rivals, Fianna Fail and Fine Gael, may be the only way to avoid a second election. Neither has agreed to formal talks.
  formation: ireland-2020
  day: 2020-02-20

- id: ireland-old-rivals-framework
  language: en
  style: agency
  text: |
    DUBLIN, April 14 - Fianna Fail and Fine Gael, which have taken turns in running Ireland for almost a century, said on Tuesday they would enter government together as equal partners.

    Micheal Martin and Leo Varadkar signed off on a joint document after weeks of talks slowed by the coronavirus. It is now going to smaller parties, at least one of which is needed: the pair have 72 seats, and a majority takes 80.

    That may prove the harder part. On April 6 the Labour Party said that it wanted to go into opposition, and on the same day the Social Democrats ruled out a coalition with Fianna Fail and Fine Gael.

    The Greens, with 12 deputies, could be tempted if emissions are cut by 7% a year, a party source said. Who would be taoiseach first has not been announced.
  formation: ireland-2020
  day: 2020-04-14

- id: ireland-date-for-taoiseach
  language: en
  style: local
  text: |
    The Dáil is to vote on a new Taoiseach on Saturday, June 27th, it was announced on Tuesday. TDs will gather in the Convention Centre, where there is room for all of them to keep their distance.

    Whether there will be anything to vote on is up to the members of three parties. Ballots on the draft programme for government are under way in Fianna Fáil, Fine Gael and the Green Party, with the results due on the eve of the sitting.

    The Greens need two-thirds in favour, and several of their councillors have urged a No.

    If all three say yes, Micheál Martin would lead the government until December 2022 and then hand over to Leo Varadkar. Sinn Féin, which has 37 seats, is expected to put forward Mary Lou McDonald once more.
  formation: ireland-2020
  day: 2020-06-16

- id: germany-election-night-afd
  language: en
  style: agency
  text: |
    BERLIN, Feb 23 - Friedrich Merz said on Sunday evening his Christian Democrats would not lead a government that depends on votes of the Alternative for Germany, after the far-right party came second in the national election.

    Bavarian premier Markus Soeder said the same for his CSU.

    "That door is shut and it stays shut," Merz told supporters in Berlin.

    The Social Democrats, who slumped to their worst result since the war, also said on Sunday that they would never govern with the AfD.

    Together the CDU and CSU are set to have 208 of 630 seats. A coalition with the SPD would be enough, but some in the party want it to recover in opposition, and co-leader Lars Klingbeil left open whether there would be talks.

    AfD leader Alice Weidel repeated that her hand remained outstretched.
  formation: germany-2025
  day: 2025-02-23

- id: germany-kloeckner-named
  language: en
  style: agency
  text: |
    Berlin (dpa) - The CDU and its Bavarian sister party CSU on Monday nominated former agriculture minister Julia Klöckner as the next president of Germany's lower house of parliament.

    The new Bundestag was convened on the same day for its first sitting, which is to take place on March 25. By custom the largest group provides the president, so that her election is seen as a formality.

    Klöckner, 52, was a candidate for the premiership of Rhineland-Palatinate twice, without success.

    The AfD, now the second largest group with 152 seats, claims one of the posts of vice-president. In the last legislature all its candidates fell through, and there is no sign that things will be different this time.

    Coalition talks between the conservatives and the SPD are continuing in working groups. Merz has said he hopes to be chancellor by Easter.
  formation: germany-2025
  day: 2025-03-17

- id: germany-spd-members-merz
  language: en
  style: agency
  text: |
    BERLIN, April 30 - Members of Germany's Social Democratic Party have voted to join a government under conservative leader Friedrich Merz, the party said on Wednesday, removing the last hurdle to his election as chancellor.

    Some 85% were in favour of the coalition agreement, which the party's youth wing had opposed. Turnout was 56%.

    A CDU party congress gave its approval on Monday and the CSU had done so on April 10, each promising Merz its votes.

    It was announced on April 14 that the Bundestag would elect the chancellor on May 6. The three parties have 328 seats, 12 more than needed.

    Klingbeil is likely to become finance minister, according to party sources. The SPD will name its ministers next Monday.
  formation: germany-2025
  day: 2025-04-30

- id: hungary-sulyok-picked
  language: en
  style: agency
  text: |
    BUDAPEST, Feb 22 - Hungary's ruling Fidesz party nominated Constitutional Court chief Tamas Sulyok for president on Thursday, less than two weeks after Katalin Novak quit over a pardon in a child abuse case.

    All lawmakers of Fidesz and its Christian Democrat ally will vote for Sulyok, the head of the parliamentary group told reporters after a meeting behind closed doors.

    The governing parties have 135 of 199 seats, enough to elect him without help from others. The role is mostly ceremonial.

    Opposition politicians called for a direct election by the people, which would need a change to the constitution. Some of them might stay away from the vote in protest, news site 444 said.

    Prime Minister Viktor Orban has not commented on reports that other names had been considered first.
  formation: hungary-2024
  day: 2024-02-22

- id: hungary-five-stay-out
  language: en
  style: local
  text: |
    Parliament will elect Hungary's next president on Monday, February 26, Speaker László Kövér's office announced on Friday.

    Five opposition parties immediately said that they would not take part. In a joint declaration, the Democratic Coalition, Jobbik, Momentum, the Socialists and Párbeszéd wrote that they "will not be extras in a play by Fidesz" and demanded that the head of state be chosen by the voters.

    LMP did not sign the paper. Its co-chair told this newspaper that the party would decide over the weekend.

    The only candidate so far is Tamás Sulyok, president of the Constitutional Court. Anybody else would need the signatures of 40 members, which no opposition group can muster alone.

    The house must first accept the resignation of Katalin Novák.
  formation: hungary-2024
  day: 2024-02-23

- id: hungary-eve-of-vote
  language: en
  style: agency
  text: |
    BUDAPEST (AFP) - Hungarian lawmakers are set to choose a new president on Monday, with little suspense about the outcome but plenty of anger on the streets.

    Tamas Sulyok, 67, a lawyer with no political past, was put forward by Prime Minister Viktor Orban's Fidesz on Thursday. He needs two thirds of the members in the first round, or 133 votes.

    Many benches will be empty. The Democratic Coalition of former premier Ferenc Gyurcsany announced a boycott on Friday, as did the liberal Momentum.

    The far-right Our Homeland would have liked to run its own candidate, but appears to be well short of the signatures required.

    On Sunday evening several thousand people marched through the capital, organisers said. Orban denied that Novak's departure had weakened him.
  formation: hungary-2024
  day: 2024-02-25

- id: iraq-newcomers-opposition
  language: en
  style: local
  text: |
    SULAIMANI - Two parties that owe their rise to public anger will sit on the opposition benches in Baghdad. The Imtidad Movement and New Generation said on Wednesday that they would not join any cabinet in which posts are shared out by quota.

    The two have nine seats each. They appeared at a joint press conference under the name "For the People" and claimed that ten independents were with them, although they gave no names.

    Imtidad's leader Alaa al-Rikabi, a pharmacist from Nasiriya, became known in the protests of 2019.

    New Generation is a rival of both the KDP and the PUK in the Kurdistan Region. A lawmaker of the latter told Rudaw that it might change its mind "once ministries are on the table".

    The Federal Supreme Court has yet to ratify the results of October's election.
  formation: iraq-2021
  day: 2021-12-15

- id: iraq-202-not-enough
  language: en
  style: agency
  text: |
    BAGHDAD, March 26 - Iraq's parliament failed on Saturday for the second time in as many months to vote on a new president, as too few lawmakers were in the chamber.

    State media said 202 members were there, 18 short of the two-thirds quorum. Speaker Mohammed al-Halbousi set a new session for Wednesday, March 30.

    The result is a setback for populist cleric Moqtada al-Sadr, who wants to form a majority government with Sunni and Kurdish allies and to shut out Iran-backed groups.

    Those groups, gathered in the Coordination Framework, had announced on Friday that they would boycott the session. The Patriotic Union of Kurdistan said on the same day that it would not attend either.

    If no president is elected by early April, parliament could be dissolved, some legal experts say. Others dispute that.
  formation: iraq-2021
  day: 2022-03-26

- id: iraq-rashid-gains
  language: en
  style: agency
  text: |
    BAGHDAD, Oct 13 - Iraqi lawmakers began arriving on Thursday for a session that could end a year of deadlock, hours after rockets landed near the fortified Green Zone.

    The speaker's office had announced on Tuesday that parliament would meet on Oct. 13 to elect a president, with no other item on the agenda.

    The Kurdistan Democratic Party said on Thursday morning it was dropping its own man, Reber Ahmed, and would vote for Abdul Latif Rashid, a former water minister. The Sunni alliance Siyada said it would back Rashid as well.

    He faces the incumbent, Barham Salih. Members of the Shi'ite Coordination Framework appeared to be divided between the two, and a Framework official said each might be left free to choose.

    The new president has 15 days to ask the largest bloc's nominee to form a cabinet.
  formation: iraq-2021
  day: 2022-10-13

- id: lebanon-geagea-and-helou
  language: en
  style: local
  text: |
    BEIRUT: Speaker Nabih Berri Tuesday summoned Parliament to meet at noon Wednesday to elect a successor to President Michel Sleiman, whose term ends on May 25.

    The Lebanese Forces, the Future Movement and the Kataeb Party formally nominated LF leader Samir Geagea. Walid Jumblatt's Progressive Socialist Party surprised many by entering a candidate of its own, Aley MP Henri Helou.

    Neither stands much of a chance of reaching 86 votes, the two-thirds majority needed in the first round.

    Michel Aoun's Free Patriotic Movement said Tuesday its MPs would be in the chamber. Aoun himself is widely believed to covet the post but has not declared his candidacy.

    Sources close to Hezbollah said that the party was also inclined to come. What happens after the first round is another matter: March 8 lawmakers could walk out and break the quorum, they added.
  formation: lebanon-2014
  day: 2014-04-22

- id: lebanon-forty-fourth-try
  language: en
  style: agency
  text: |
    BEIRUT (AP) - Lebanon's parliament failed Wednesday to elect a president for lack of a quorum, leaving the country without a head of state for a third autumn.

    Only 41 of the 128 lawmakers showed up, while 86 are required. Parliament Speaker Nabih Berri scheduled the next session for Sept. 28.

    It was the 44th such attempt. Hezbollah and its Christian ally Michel Aoun have been boycotting the sessions since the spring of 2014, saying there must first be an agreement on who gets the job.

    Aoun's supporters have threatened to take to the streets if he is not elected this month. His rival Sleiman Frangieh, also an ally of Hezbollah, rejected rumors that he was about to pull out of the race.

    The government of Tammam Salam has barely met since August.
  formation: lebanon-2014
  day: 2016-09-07

- id: lebanon-hariri-turns-to-aoun
  language: en
  style: agency
  text: |
    BEIRUT, Oct 20 - Lebanon's Saad Hariri on Thursday endorsed Michel Aoun for president on behalf of his Future Movement, a turnaround that looks likely to give the country a head of state after 29 months.

    Hariri, the leading Sunni politician, called it a gamble he was willing to take. He is expected to return as prime minister in exchange.

    Several members of his own bloc, among them former premier Fouad Siniora, said they would not follow him.

    On Tuesday Parliament Speaker Nabih Berri said his Amal Movement would turn up for the next sitting, on Oct. 31, and vote against Aoun.

    The 81-year-old former general won the support of the Lebanese Forces, his civil war enemies, on Jan. 18. Druze leader Walid Jumblatt has yet to make a decision.
  formation: lebanon-2014
  day: 2016-10-20

- id: greece-confidence-monday
  language: en
  style: agency
  text: |
    ATHENS, July 20 - Greece's new conservative government will face a vote of confidence on Monday night, the speaker of parliament said on Saturday as lawmakers began a three-day debate on its programme.

    Prime Minister Kyriakos Mitsotakis promised lower taxes, faster investment and a smaller state. A cut in property tax could come before parliament as early as next week, he said.

    New Democracy won 158 of 300 seats on July 7, so the outcome is hardly in doubt. Opposition parties are expected to vote against.

    Former premier Alexis Tsipras accused his successor of handing out gifts that were paid for by the surplus he had inherited.

    Athens exited its third international bailout last August but has to hit budget targets agreed with its lenders for years to come.
  formation: greece-2020
  day: 2019-07-20

- id: greece-sakellaropoulou-proposed
  language: en
  style: agency
  text: |
    ATHENS (AP) - Greece could soon have its first female president. In a televised address Wednesday, Prime Minister Kyriakos Mitsotakis said his New Democracy party was nominating Katerina Sakellaropoulou, the country's most senior judge.

    Sakellaropoulou, 63, heads the Council of State. She has never belonged to a party and is known for rulings on the environment.

    The incumbent, Prokopis Pavlopoulos, whose term expires in March, had been tipped by some newspapers for a second one.

    A president needs 200 of 300 votes in the first round. New Democracy has 158 seats and would have to find allies, though under new rules a simple majority will do in the end.

    The left-wing Syriza party said it would discuss the matter Thursday. A spokesman for the Movement for Change called the choice "interesting" and stopped there.
  formation: greece-2020
  day: 2020-01-15

- id: greece-syriza-yes-to-judge
  language: en
  style: local
  text: |
    Katerina Sakellaropoulou appears certain to be elected president of the republic in the first round after the two largest opposition parties came out in her favor on Thursday.

    SYRIZA leader Alexis Tsipras told a TV interviewer that his party's MPs would vote for the judge "because of who she is, not because of who proposed her." Movement for Change (KINAL) announced its support a few hours earlier.

    The vote will be held on Wednesday, January 22, House Speaker Costas Tassoulas said on Thursday.

    Prime Minister Kyriakos Mitsotakis had presented her as New Democracy's candidate the previous evening.

    The Communist Party (KKE) has in the past declared itself "present" in such ballots. Greek Solution has criticized the choice, and MeRA25 was to hold a meeting on the issue on Friday.
  formation: greece-2020
  day: 2020-01-16

- id: bosnia-kukic-vote-tuesday
  language: en
  style: agency
  text: |
    SARAJEVO, June 24 - Bosnia's parliament will vote next Tuesday on Slavo Kukic as prime minister, it was announced on Friday, but the economics professor faces stiff resistance from Serb and Croat parties.

    The Croatian Democratic Union (HDZ) and its offshoot HDZ 1990 said on Friday they would vote against Kukic, a Croat proposed by the mainly Bosniak Social Democrats. They do not consider him a representative of their people.

    The Alliance of Independent Social Democrats of Bosnian Serb leader Milorad Dodik insisted on Friday that the post go to a member of one of the two HDZs.

    Bosnia has been without a new central government since an election in October. Kukic probably has a majority of the 42 deputies, but also needs votes from the Serb half of the country. A Western diplomat said a second attempt in July was possible.
  formation: bosnia-2010
  day: 2011-06-24

- id: bosnia-sds-still-no
  language: en
  style: local
  text: |
    BANJA LUKA, June 29 - The Serb Democratic Party (SDS) will not vote for Slavo Kukić in a second round either, the party said on Wednesday, a day after he failed to win approval as chairman of the Council of Ministers.

    Kukić got 21 votes in the House of Representatives, a majority of those present. None of them came from Republika Srpska, however, where at least a third of the members would have had to agree.

    SDS objects to the way in which he was proposed: the Serb member of the Presidency, Nebojša Radmanović, was outvoted by his two colleagues.

    Two camps are now blaming each other. SDP leader Zlatko Lagumdžija spoke of blackmail and hinted that he could live with another name, which his office later denied.

    A second vote may be held in the middle of July.
  formation: bosnia-2010
  day: 2011-06-29

- id: bosnia-bevanda-named-2
  language: en
  style: agency
  text: |
    SARAJEVO, Dec 29 - The Croatian Democratic Union (HDZ) on Thursday nominated Vjekoslav Bevanda, a former finance minister of the Bosniak-Croat federation, to lead Bosnia's next central government.

    The move came a day after leaders of six parties ended a dispute that had left the country without a government for almost 15 months. Under their bargain, ten top posts are divided among Bosniaks, Serbs and Croats.

    Bevanda, 55, must now be vetted by the state police agency. The Presidency could put his name to parliament in early January, officials said.

    The European Union welcomed the breakthrough. Brussels had held back aid as long as there was nobody to adopt a budget.

    Earlier candidate Slavo Kukic was rejected twice by lawmakers in the summer.
  formation: bosnia-2010
  day: 2011-12-29

- id: iceland-pirates-rule-out-two
  language: en
  style: agency
  text: |
    REYKJAVIK, Oct 30 - Iceland's Pirate Party will not form a coalition with either the Independence Party or the Progressive Party, its leader Birgitta Jonsdottir said on Sunday, after an election that left no obvious majority.

    The two parties, which have governed since 2013, lost theirs. Independence came first with 21 of 63 seats, while the Progressives fell from 19 to eight. Prime Minister Sigurdur Ingi Johannsson is to hand in his resignation.

    The Pirates more than tripled their seats to 10, fewer than polls had suggested.

    Bright Future sounded sceptical about working with the outgoing parties but did not exclude it. The Left-Greens ruled out the Independence Party earlier this year; whether that still holds is unclear.

    Much may depend on Vidreisn, a new liberal party that wants a referendum on Europe.
  formation: iceland-2016
  day: 2016-10-30

- id: iceland-president-hears-leaders
  language: en
  style: local
  text: |
    President Guðni Th. Jóhannesson gave Bjarni Benediktsson the mandate to form a government on Wednesday, having heard all seven party leaders at Bessastaðir.

    The Independence Party had proposed its chairman for prime minister that morning. The Left-Green Movement put forward Katrín Jakobsdóttir, who says she could lead a coalition of five parties.

    Bjarni needs at least 32 seats and has 21. His easiest way there has just become harder: Viðreisn said on Wednesday that it would not go into any government with the Progressive Party.

    That leaves a three-party coalition with Viðreisn and Bright Future, with a majority of one. The leaders of the two are rumoured to have agreed to negotiate together, though neither would confirm it.

    The president asked to be told of any progress by the weekend.
  formation: iceland-2016
  day: 2016-11-02

- id: iceland-three-parties-agree
  language: en
  style: agency
  text: |
    REYKJAVIK, Jan 9 - Three Icelandic parties said on Monday they would govern together, ten weeks after a snap election triggered by the Panama Papers.

    The conservative Independence Party, the liberal Vidreisn and the centrist Bright Future have 32 of the 63 seats in parliament, the slimmest majority possible. They will present their programme on Tuesday.

    The Pirate Party said on Monday that it would oppose the new government and table a motion of no confidence as soon as it took office.

    Benediktsson was named in the Panama Papers himself. He has denied any wrongdoing.

    The coalition may put the question of membership talks with the European Union to parliament towards the end of the term, according to local media. Ministers are likely to be sworn in later this week.
  formation: iceland-2016
  day: 2017-01-09

- id: nepal-three-candidates
  language: en
  style: local
  text: |
    KATHMANDU, July 20: Three leaders filed their nominations on Tuesday for the post of prime minister. The Unified CPN (Maoist) nominated its chairman Pushpa Kamal Dahal, the Nepali Congress Ram Chandra Poudel and the CPN-UML its chairman Jhala Nath Khanal.

    The Speaker's office said on Tuesday that the House would vote on Wednesday, July 21.

    A candidate has to secure 301 of the 601 votes. None of the three parties comes close to that on its own.

    The UML's central committee has told Khanal to withdraw unless two-thirds of the House are behind him. He was still meeting Maoist leaders late in the evening.

    The Madhesi parties, which hold the key with more than 80 seats, are likely to take a decision just before the vote. One of their leaders said that they might stay neutral.
  formation: nepal-2010
  day: 2010-07-20

- id: nepal-poudel-gives-up
  language: en
  style: agency
  text: |
    KATHMANDU, Jan 12 - The only remaining candidate for prime minister of Nepal pulled out on Wednesday, bringing to an end a contest that had gone through 16 fruitless rounds since July.

    Ram Chandra Poudel of the Nepali Congress gave up shortly before the 17th, when it became clear that he would be defeated. The UML had told its lawmakers that morning to vote against Poudel, and the Maoists said they would do likewise.

    On Sept. 17 both parties had pledged to stay out of the voting. Since a court ruling last month, however, nobody who takes part may remain neutral.

    The president is now expected to give the parties another chance to agree on a government of national unity. The Maoists believe that they should lead it; a Congress minister said her party could join, but not under them.
  formation: nepal-2010
  day: 2011-01-12

- id: nepal-maoists-for-khanal
  language: en
  style: agency
  text: |
    KATHMANDU (AFP) - Nepal's Maoists withdrew their leader from the race for prime minister on Thursday and threw their weight behind Jhala Nath Khanal, who was elected within hours.

    Khanal, chairman of the communist UML, received 368 votes in the 601-member parliament. The country had been without a proper government for seven months.

    "We are supporting comrade Khanal so that the peace process can move on," Maoist chief Prachanda told the house.

    The Nepali Congress had nominated Ram Chandra Poudel on Wednesday, while three parties from the southern plains put up Bijay Kumar Gachhadar on the same day. They won 122 and 67 votes.

    The Maoists could get the home ministry in return, an aide to Khanal said, but nothing had been signed. A new constitution is due by the end of May.
  formation: nepal-2010
  day: 2011-02-03

- id: spain-pastor-for-speaker
  language: en
  style: local
  text: |
    The acting public works minister, Ana Pastor, is the favourite to become speaker of Spain's Congress on Tuesday, after Ciudadanos agreed on Monday to vote for her.

    The Popular Party (PP) named Pastor as its candidate on Monday morning. In return for its 32 votes Ciudadanos will get two seats in the bureau that runs the house.

    The Socialists are putting forward Patxi López, they confirmed on Monday. He held the job in the short legislature that ended in May.

    The PP and Ciudadanos have 169 seats between them, seven short of a majority, but in a second ballot the candidate with most votes wins. Podemos has not said whether it would rally to López at that point.

    The ballot is secret, and some Catalan or Basque deputies may help Pastor, sources in the PP suggest.
  formation: spain-2016
  day: 2016-07-18

- id: spain-king-hears-noes
  language: en
  style: agency
  text: |
    MADRID, July 27 - Spain's acting prime minister Mariano Rajoy saw his chances of a second term shrink on Wednesday as three regional parties told King Felipe that they would vote against him.

    The Basque Nationalist Party and the Catalan parties ERC and PDC announced their decisions after meeting the monarch, who is due to see Rajoy on Thursday.

    Rajoy's People's Party won last month's election with 137 of 350 seats. On July 13 the centrist Ciudadanos said it would abstain on Rajoy in the second ballot, which would not be enough.

    The Socialists could tip the balance, but their federal committee resolved on July 9 to vote no. Former prime minister Felipe Gonzalez has urged them to think again.

    Rajoy may decline to stand if he has no majority, Spanish media reported.
  formation: spain-2016
  day: 2016-07-27

- id: spain-rajoy-rivera-pact
  language: en
  style: agency
  text: |
    MADRID, Aug 28 - Spain's centrist Ciudadanos party agreed on Sunday to vote for Mariano Rajoy in this week's investiture, taking the conservative leader to within six seats of a majority.

    The pact lists 150 measures, from tax cuts to limits on the immunity of politicians. The one deputy of the Canarian Coalition will also vote for Rajoy, that party said on Sunday.

    Parliament votes on Wednesday and, if he fails, again on Friday, when more yes than no votes would suffice. The speaker, Ana Pastor, had fixed both dates, Aug. 31 and Sept. 2, on Aug. 18.

    With 170 votes Rajoy still needs at least some abstentions. Socialist leader Pedro Sanchez is due to meet him on Monday and is not expected to budge.

    Failing that, Spaniards could be called to the polls on Christmas Day.
  formation: spain-2016
  day: 2016-08-28

- id: belgium-nva-rejects-note
  language: en
  style: agency
  text: |
    BRUSSELS, July 7 - Belgium's biggest party on Thursday rejected a plan meant to end more than a year without a full government, and said it would not back Socialist leader Elio Di Rupo as prime minister.

    Bart De Wever, who heads the Flemish nationalist N-VA, told reporters the 100-page text presented on Monday raised taxes and offered too little autonomy to Flanders.

    The N-VA won 27 of the 150 seats in the lower house in the June 2010 election, one more than Di Rupo's French-speaking Socialists.

    The Flemish Christian Democrats have yet to give their answer. Party sources said they might ask for changes rather than turn the text down. Belgian media reported that Di Rupo could offer his resignation to King Albert as early as Friday.
  formation: belgium-2010
  day: 2011-07-07

- id: belgium-greens-dropped-2
  language: en
  style: local
  text: |
    The two green parties will not be part of Belgium's next federal government. Formateur Elio Di Rupo decided on Thursday to continue the negotiations with six parties instead of eight.

    The Flemish liberals forced the issue. Open VLD chairman Alexander De Croo said on Thursday morning that his party would not enter a government with Groen!. The Christian Democrats of CD&V then announced that they would not join a federal government without Open VLD.

    Groen! leader Wouter Van Besien said his party was going into opposition. It will still vote for the reform of the state that was agreed on Tuesday, he added.

    The six remaining parties have 43 of the 88 Dutch-speaking seats in the Chamber. The budget for 2012 is next on the table and is likely to take several weeks.
  formation: belgium-2010
  day: 2011-10-13

- id: belgium-congresses-approve
  language: en
  style: agency
  text: |
    BRUSSELS, Dec 4 - Three more Belgian parties agreed on Sunday to support a government led by Elio Di Rupo, removing the last hurdle to an administration almost 18 months after elections.

    Members of Di Rupo's own Socialist Party, the Flemish Christian Democrats (CD&V) and the Flemish liberals of Open VLD voted at separate congresses to back him as prime minister.

    The Flemish socialists (sp.a), the French-speaking liberals (MR) and the centrist cdH had done the same on Saturday.

    The new cabinet could be sworn in on Tuesday and would then need to win a confidence vote in parliament, where the six parties have 93 of 150 seats. The division of ministries has not been settled.

    The N-VA, the largest party in Flanders, left the negotiations in the summer.
  formation: belgium-2010
  day: 2011-12-04

- id: bosnia-tegeltija-put-forward
  language: en
  style: agency
  text: |
    SARAJEVO, Dec 27 - Bosnian Serb leader Milorad Dodik's party on Thursday put forward Zoran Tegeltija, a former finance minister of the Serb Republic, to head Bosnia's next central government, but his two colleagues in the country's presidency said they would not support him.

    Sefik Dzaferovic, the Bosniak member, said his Party of Democratic Action (SDA) would not vote for Tegeltija, citing the Serbs' opposition to NATO integration. Zeljko Komsic, the Croat member and leader of the Democratic Front, said his party would not vote for him either.

    The chair of the Council of Ministers rotates among the three peoples, and it is the Serbs' turn. The nominee must be confirmed by the 42-seat House of Representatives.

    Analysts said it could take months to form a government after the October election.
  formation: bosnia-2018
  day: 2018-12-27

- id: bosnia-presidency-tuesday
  language: en
  style: local
  text: |
    The Presidency of Bosnia and Herzegovina will vote on Tuesday, August 27, on the nomination of Zoran Tegeltija as chairman of the Council of Ministers, its office announced on Monday.

    It is the second attempt this month. The first was called off last week a quarter of an hour before it was due to begin, because the three members had not agreed on the Annual National Programme for NATO.

    There was no sign of an agreement on Monday evening. A source close to the Presidency said that the session might be postponed again. Zeljko Komsic's office did not want to comment on how he would vote.

    Tegeltija is the candidate of the Alliance of Independent Social Democrats (SNSD). Bosnia has been without a new state government since the elections in October 2018.
  formation: bosnia-2018
  day: 2019-08-26

- id: bosnia-four-parties-for-tegeltija
  language: en
  style: agency
  text: |
    SARAJEVO, Nov 19 - Bosnia's three-man presidency voted on Tuesday for Bosnian Serb economist Zoran Tegeltija as the next prime minister, breaking a deadlock of more than a year over the country's relations with NATO.

    All three members were in favour. The decision now goes to the lower house of parliament, where 22 of 42 votes are needed.

    Dodik's SNSD and the Croat party HDZ said on Tuesday they would vote for Tegeltija there. The Bosniak SDA and Komsic's Democratic Front also promised him their votes after a reform programme to be sent to Brussels was agreed.

    The opposition Serb Democratic Party has asked to see the document first. Its officials said it could contain hidden concessions on NATO membership, which Dodik denied.

    Parliament is expected to vote in early December.
  formation: bosnia-2018
  day: 2019-11-19

- id: bulgaria-nikolov-without-votes
  language: en
  style: agency
  text: |
    SOFIA, Aug 10 - A minority government proposed by Bulgarian TV host Slavi Trifonov was heading for defeat on Tuesday after four parties said they would not support it in parliament.

    Democratic Bulgaria and Stand Up, two anti-corruption groups that Trifonov had counted on, said they would not vote for his candidate for prime minister, Plamen Nikolov. The Socialists also said no.

    GERB, the centre-right party of former premier Boyko Borissov, said its deputies would attend the sitting and vote against Nikolov.

    Trifonov's There Is Such a People (ITN) won the July 11 election with 65 of 240 seats. It nominated Nikolov, a 44-year-old businessman, last Friday.

    If he fails, President Rumen Radev will ask GERB to try. A third election this year is possible.
  formation: bulgaria-2021
  day: 2021-08-10

- id: bulgaria-socialists-third-mandate
  language: en
  style: local
  text: |
    Stand Up BG! We Are Coming! will not support a government that includes the Bulgarian Socialist Party, the group announced on September 2.

    The decision leaves the Socialists, who were handed the third and last exploratory mandate by President Roumen Radev on August 27, with almost no partners. Democratic Bulgaria declared on the same day that it would neither join nor back a Cabinet with the BSP.

    There Is Such a People, the largest group, said on August 19 that it was going into opposition and would vote against any Cabinet proposed with the third mandate.

    BSP leader Kornelia Ninova has until next week to return the mandate. She said that talks were continuing. According to some reports, she may propose to keep ministers of the caretaker government in office.

    If there is no Cabinet, Bulgaria will probably vote again in November.
  formation: bulgaria-2021
  day: 2021-09-02

- id: bulgaria-petkov-vote-day
  language: en
  style: agency
  text: |
    SOFIA, Dec 13 - Bulgaria's parliament is expected to elect Kiril Petkov, a Harvard-educated entrepreneur, as prime minister on Monday, ending months of political crisis.

    The sitting was called on Saturday, hours after President Rumen Radev had given Petkov a mandate.

    His party We Continue the Change, the Socialists, There Is Such a People and Democratic Bulgaria signed an agreement on Friday in which all four undertook to vote for him. Together they have 134 of the 240 seats.

    The nationalist party Revival said on Monday that it would not support Petkov. Its leader, Kostadin Kostadinov, accused the coalition of planning further COVID-19 restrictions.

    Petkov, 41, has pledged zero tolerance for corruption. He could face early disputes with his partners over energy prices and North Macedonia.
  formation: bulgaria-2021
  day: 2021-12-13

- id: denmark-frederiksen-resigns
  language: en
  style: agency
  text: |
    COPENHAGEN, Nov 2 - Danish Prime Minister Mette Frederiksen handed in her government's resignation on Wednesday, a day after left-leaning parties won a majority of one seat, and said she would try to form a broad coalition.

    The Socialist People's Party (SF) said on Wednesday it supported Frederiksen for another term as prime minister. The Red-Green Alliance said it would not vote against a government led by her.

    Former prime minister Lars Lokke Rasmussen, whose new Moderates won 16 seats, said Frederiksen should lead the negotiations. That did not mean that he wanted her as prime minister, he added.

    Frederiksen's Social Democrats have 50 of the 179 seats. Talks could last for weeks. Commentators believe that the Liberals may in the end give up their resistance to governing with her.
  formation: denmark-2022
  day: 2022-11-02

- id: denmark-sf-leaves-talks
  language: en
  style: local
  text: |
    The Socialist People's Party (SF) is out of the government negotiations at Marienborg.

    Party leader Pia Olsen Dyhr told reporters on Wednesday that SF would neither join nor support a government in which the Liberals (Venstre) take part. She promised to be constructive on climate and welfare.

    SF is the second party to leave within a week. The Conservatives said on Saturday that they would not enter a government with the Social Democrats.

    That leaves six parties in the talks, which have lasted 36 days and are already the longest in Danish history. Prime Minister Mette Frederiksen did not say when she hopes to finish.

    Danish media expect a government of Social Democrats, Liberals and Moderates. Liberal leader Jakob Ellemann-Jensen would not confirm this on Wednesday. "We are not there yet," he said.
  formation: denmark-2022
  day: 2022-12-07

- id: denmark-three-party-government
  language: en
  style: agency
  text: |
    COPENHAGEN, Dec 13 - Denmark's Social Democrats, the Liberal Party and the Moderates will go into government together, their leaders announced on Tuesday, in the first coalition across the political centre in more than four decades.

    Prime Minister Mette Frederiksen told reporters outside the palace that the three parties had agreed on a common programme, which will be published on Wednesday.

    The Social Liberals turned down a place in the cabinet at the last minute and said they would stay in opposition. The Liberal Alliance said on Monday that it would not support a government with the Social Democrats.

    The three parties hold 89 of the 179 seats in parliament, one short of a majority. Members from the Faroe Islands and Greenland are expected to help them. The ministers are likely to be presented on Thursday.
  formation: denmark-2022
  day: 2022-12-13

- id: israel-gantz-61-recommendations
  language: en
  style: agency
  text: |
    JERUSALEM, March 15 - Israeli opposition leader Benny Gantz was recommended for prime minister by 61 of the 120 members of parliament on Sunday and will be asked to form a government, President Reuven Rivlin's office said.

    Gantz was named by his own Blue and White party, the Arab-led Joint List, Avigdor Lieberman's Yisrael Beitenu, Labour and Meretz. Likud, Shas, United Torah Judaism and Yamina recommended Prime Minister Benjamin Netanyahu, giving him 58.

    Orly Levy-Abekasis of Gesher recommended nobody. She had said on Tuesday that she would support no government that relies on the Joint List.

    It is uncertain whether Gantz can turn the recommendations into a coalition. Netanyahu proposed an emergency government for six months because of the coronavirus. Gantz could accept such an offer later, some Israeli media reported.
  formation: israel-2020
  day: 2020-03-15

- id: israel-edelstein-quits
  language: en
  style: local
  text: |
    Knesset Speaker Yuli Edelstein (Likud) resigned on Wednesday rather than obey a High Court order to hold a vote on his successor, and then adjourned the plenum.

    The vote will take place on Thursday instead, it was announced in the evening. The court ruled that Labor's Amir Peretz, the longest-serving MK, will chair the session.

    Blue and White nominated MK Meir Cohen for the post on Wednesday. The party and its allies have 61 seats, and Cohen is widely expected to win.

    Likud officials warned that his election would put an end to the talks on a unity government. Blue and White denied a report that its chairman, Benny Gantz, was considering taking the job himself.

    Edelstein, a former Prisoner of Zion, had been speaker since 2013.
  formation: israel-2020
  day: 2020-03-25

- id: israel-swearing-in-delayed
  language: en
  style: agency
  text: |
    JERUSALEM, May 14 - The swearing-in of Israel's new government was put off on Thursday, hours before it was due to take place, as members of Prime Minister Benjamin Netanyahu's Likud party quarrelled over cabinet posts.

    Parliament will now vote on the government on Sunday, Likud and Blue and White said in a joint statement.

    The nationalist Yamina party, a long-time ally of Netanyahu, said on Thursday it would go into opposition and vote against the government. One of its members, Rafi Peretz, was reported to be negotiating on his own for a ministry.

    Under a deal signed last month, Netanyahu is to hand over to Benny Gantz after 18 months. Netanyahu, who goes on trial on May 24, denies charges of bribery, fraud and breach of trust.
  formation: israel-2020
  day: 2020-05-14

- id: ireland-adams-no-to-both
  language: en
  style: agency
  text: |
    DUBLIN, Feb 28 - Sinn Fein will not vote for either Enda Kenny or Micheal Martin as Ireland's next prime minister, its leader Gerry Adams said on Sunday as counting continued after an inconclusive election.

    Kenny's Fine Gael and its junior partner Labour lost their majority on Friday. Fine Gael is on course to win about 50 of the 158 seats, with Martin's Fianna Fail close behind.

    A "grand coalition" of the two old rivals would have a majority, but Fianna Fail said on Saturday that it would not go into government with Fine Gael.

    Some ministers suggested on Sunday that a minority government could be the only way out. Others did not exclude a second election. Parliament meets on March 10.
  formation: ireland-2016
  day: 2016-02-28

- id: ireland-second-vote-abstentions
  language: en
  style: local
  text: |
    Neither Enda Kenny nor Micheál Martin is expected to be elected Taoiseach when the Dáil votes for a second time this afternoon.

    The Labour Party said this morning that its seven TDs would abstain on Mr Kenny, for whom they voted last month. The Independent Alliance will abstain on both candidates, Shane Ross confirmed before the sitting on Wednesday.

    The Anti-Austerity Alliance-People Before Profit has nominated Ruth Coppinger.

    The rural Independents were still meeting at noon. One of them said that they might abstain as well, but that no decision had been taken.

    Mr Kenny and Mr Martin are due to meet tonight for the first time since the election. A Fine Gael source said the Taoiseach could offer Fianna Fáil a partnership government.
  formation: ireland-2016
  day: 2016-04-06

- id: ireland-vote-on-friday
  language: en
  style: agency
  text: |
    DUBLIN, May 5 - Ireland's parliament will vote on Friday on whether to re-elect Enda Kenny as prime minister, it was announced on Thursday, 10 weeks after an election that produced no clear winner.

    Kenny's Fine Gael has 50 seats and needs at least eight more votes. Under an arrangement published on Tuesday, the main opposition party, Fianna Fail, will abstain.

    Independent lawmakers received a draft programme for government on Thursday afternoon and had not made up their minds by the evening. Several of them want more money for rural areas.

    The Green Party, which has two seats, is likely to abstain, its leader Eamon Ryan indicated this week.

    Kenny would be the first Fine Gael leader to win a second consecutive term.
  formation: ireland-2016
  day: 2016-05-05

- id: spain-king-asks-sanchez
  language: en
  style: agency
  text: |
    MADRID, June 6 - Spain's King Felipe on Thursday asked acting Prime Minister Pedro Sanchez to form a government, but the three main parties on the right said they would vote against him.

    Pablo Casado, leader of the conservative People's Party, told reporters after seeing the king that his 66 lawmakers would say no to Sanchez. Albert Rivera of the centre-right Ciudadanos said his party would oppose him too and would not abstain. Far-right Vox gave the same answer.

    Sanchez's Socialists won 123 of 350 seats in the April 28 election. He will probably need the left-wing Unidas Podemos, whose leader Pablo Iglesias wants to be in the cabinet, and several regional parties.

    No date has been set for the investiture. Socialist officials said it could be held in early July.
  formation: spain-2019
  day: 2019-06-06

- id: spain-july-second-ballot
  language: en
  style: agency
  text: |
    MADRID, July 25 - Spain's Socialists and the left-wing Unidas Podemos were still trying to agree on a coalition on Thursday, hours before parliament votes for a second time on Pedro Sanchez's bid to stay in power.

    The Basque separatists of EH Bildu said on Thursday their four lawmakers would not vote against Sanchez. The Catalan party ERC said on Tuesday, after the first ballot, that it would not block him in the second.

    Sanchez lost the first vote by 170 to 124. This time he needs only more votes in favour than against.

    Podemos is demanding control of labour policy, according to sources in the negotiations. It abstained on Tuesday and could do so again. If Sanchez fails, he has until Sept 23 to try once more.
  formation: spain-2019
  day: 2019-07-25

- id: spain-january-dates
  language: en
  style: agency
  text: |
    MADRID, Dec 31 - Spain's parliament will hold a first vote on Socialist leader Pedro Sanchez's new government on Jan 5 and a second one on Jan 7 if it is needed, the speaker told party leaders on Tuesday.

    The Basque Nationalist Party signed an agreement with Sanchez on Monday to vote for him. It has six of the 350 seats.

    The outcome depends on the Catalan separatist party ERC, whose 13 lawmakers would have to abstain. Its national council is to decide on Thursday and is expected to agree.

    The conservative People's Party told King Felipe on Dec 11 that it would vote against Sanchez.

    Spain has had a caretaker government since the election in April. A second election in November did not produce a majority either.
  formation: spain-2019
  day: 2019-12-31

- id: bulgaria-no-confidence-date
  language: en
  style: agency
  text: |
    SOFIA, June 17 - Bulgaria's parliament will vote next Wednesday on a motion of no confidence in the government of Prime Minister Kiril Petkov, it was decided on Friday.

    The motion was filed on Wednesday by the centre-right GERB party, which said all 59 of its deputies would vote to remove Petkov. The ethnic Turkish party MRF and the nationalist party Revival said on the same day that they would vote against him as well.

    Petkov lost his majority last week when There Is Such a People (ITN) left the four-party coalition. Six of its deputies have since quit the group and may support him.

    It takes 121 votes to bring down the government. Petkov said on Friday he was confident of surviving. GERB leader Boyko Borissov has called for early elections.
  formation: bulgaria-2022
  day: 2022-06-17

- id: bulgaria-four-names-for-speaker
  language: en
  style: local
  text: |
    Four parties named their candidates for Speaker of Bulgaria's 48th National Assembly on October 18, the day before its first sitting.

    GERB-UDF, the largest group with 67 MPs, nominated Rossen Zhelyazkov, a former transport minister. We Continue the Change proposed Nikola Minchev, who held the post until he was voted out in June. The Bulgarian Socialist Party put forward Kristian Vigenin, and Vuzrazhdane put forward Petar Petrov.

    A candidate needs more than half of the votes cast. None of the four has a majority so far.

    The Movement for Rights and Freedoms did not nominate anyone. It might support the candidate of the largest group, as it has done in the past, Bulgarian National Radio said.

    The new Parliament was elected on October 2, in the fourth early vote in 18 months.
  formation: bulgaria-2022
  day: 2022-10-18

- id: bulgaria-gabriel-short-of-votes
  language: en
  style: agency
  text: |
    SOFIA, May 19 - Two smaller Bulgarian parties promised on Friday to vote for Mariya Gabriel as prime minister, but the former EU commissioner remained short of a majority.

    The Movement for Rights and Freedoms (MRF) and There Is Such a People (ITN) said they would support the cabinet she is trying to form for the centre-right GERB party. The three groups have 116 of 240 seats.

    The Socialists said on Friday they would not vote for Gabriel.

    The reformist alliance We Continue the Change-Democratic Bulgaria, the second-largest group, said on Tuesday it would not back or join any government with GERB. Gabriel has nevertheless invited it to further talks, and some of its members were reported to be in favour.

    She has until Monday to present a cabinet.
  formation: bulgaria-2022
  day: 2023-05-19

- id: iceland-four-party-talks-end
  language: en
  style: agency
  text: |
    REYKJAVIK, Nov 6 - Talks on a left-leaning government in Iceland collapsed on Monday after the Progressive Party said a majority of one seat was too small.

    Left-Green leader Katrin Jakobsdottir had been negotiating since Thursday with the Progressives, the Social Democrats and the Pirate Party. Together the four have 32 of the 63 seats in parliament.

    Jakobsdottir is expected to return her mandate to President Gudni Johannesson. He could then turn to Prime Minister Bjarni Benediktsson, whose conservative Independence Party remained the largest in the Oct 28 election with 16 seats.

    Progressive leader Sigurdur Ingi Johannsson said he would prefer a broader government. He did not say with whom. Icelandic media speculated about a coalition of the Left-Greens, the Independence Party and the Progressives.
  formation: iceland-2017
  day: 2017-11-06

- id: iceland-formal-talks-begin
  language: en
  style: local
  text: |
    The Left-Green Movement, the Independence Party and the Progressive Party began formal coalition talks on Tuesday.

    The Left-Greens nominated their chairperson, Katrín Jakobsdóttir, for prime minister. Bjarni Benediktsson, who leads the Independence Party, said that the distribution of ministries had not been discussed yet.

    The Left-Green parliamentary group approved the talks on Monday by nine votes to two. Rósa Björk Brynjólfsdóttir and Andrés Ingi Jónsson voted against. Neither has said whether they would support a government if one is formed.

    The three parties have 35 of the 63 seats in Alþingi. Talks are expected to take at least a week.

    The Social Democratic Alliance and the Pirate Party have criticised the Left-Greens for negotiating with the Independence Party.
  formation: iceland-2017
  day: 2017-11-14

- id: iceland-three-parties-agree-2
  language: en
  style: agency
  text: |
    REYKJAVIK, Nov 28 - Iceland's Left-Green Movement, the Independence Party and the Progressive Party said on Tuesday they would form a government together, a month after a snap election.

    President Gudni Johannesson gave Left-Green leader Katrin Jakobsdottir a mandate to form the cabinet after meeting the leaders of the three parties.

    The agreement still has to be approved by party bodies on Wednesday. Jakobsdottir, 41, could take office on Thursday and would be Iceland's second female prime minister.

    The coalition would have 35 of the 63 seats. Two Left-Green lawmakers opposed the negotiations, and it is not clear if they will support the government.

    The previous coalition fell in September after a scandal involving the prime minister's father.
  formation: iceland-2017
  day: 2017-11-28

- id: greece-tasoulas-nominated
  language: en
  style: agency
  text: |
    ATHENS, Jan 15 - Greece's ruling New Democracy party on Wednesday nominated parliament speaker Constantine Tassoulas for president, drawing criticism from the opposition.

    Prime Minister Kyriakos Mitsotakis announced the choice in a televised address. Parliament will hold a first vote on Jan 25, Tassoulas told lawmakers.

    The socialist PASOK party said it would not vote for Tassoulas and would look for a candidate of its own. The leftist parties Syriza and New Left also ruled out supporting him. The Communist Party said it would not vote for anyone.

    A candidate needs 200 votes in the 300-seat house in the first two rounds, 180 in the third and 151 in the fourth. New Democracy has 156 seats.

    President Katerina Sakellaropoulou's term ends in March. Greek media had speculated that she might be proposed again.
  formation: greece-2025
  day: 2025-01-15

- id: greece-four-candidates
  language: en
  style: local
  text: |
    Parliament begins voting for a new president of the Republic on Saturday, with four candidates in the race.

    SYRIZA nominated former economy minister Louka Katseli on Friday. New Left said that its 11 MPs would vote for her. PASOK put forward Tassos Giannitsis, a former minister in the government of Costas Simitis, and the Niki party nominated Konstantinos Kyriakou.

    They are up against Constantine Tassoulas, the candidate of ruling New Democracy, who stepped down as speaker this week.

    No one is expected to reach the 200 votes required in the first round. Government officials believe that Tassoulas could be elected in the fourth round in mid-February, when 151 votes are enough.

    Greek Solution had not announced by Friday evening what it would do.
  formation: greece-2025
  day: 2025-01-24

- id: greece-second-round-fails
  language: en
  style: agency
  text: |
    ATHENS, Jan 31 - Greek lawmakers failed to elect a new president in a second round of voting on Friday. A third round will be held on Feb 6, the speaker said after the count.

    Constantine Tassoulas, the candidate of the ruling New Democracy party, received 160 votes, the same number as last Saturday. He needed 200.

    Louka Katseli, backed by the leftist Syriza, got 40 votes and the socialist PASOK's Tassos Giannitsis 34.

    The threshold falls to 180 in the third round and to 151 in a fourth, which is likely to take place on Feb 12. Tassoulas is expected to win then.

    The vote was overshadowed by large protests last weekend over the 2023 Tempi train crash, in which 57 people died.
  formation: greece-2025
  day: 2025-01-31

- id: sweden-centre-liberals-no
  language: en
  style: agency
  text: |
    STOCKHOLM, Nov 7, 2018 - Sweden's Centre Party and the Liberals said on Wednesday they would vote against Ulf Kristersson as prime minister next week, leaving the Moderate leader with little hope of taking office.

    The two parties have been his allies in the four-party Alliance, but object to a government that would depend on the far-right Sweden Democrats.

    Parliament speaker Andreas Norlen announced on Monday that lawmakers would vote on Kristersson on Nov 14. A candidate falls if 175 of the 349 members vote no.

    The Left Party and the Greens are expected to oppose him too. The Sweden Democrats, who hold 62 seats, have yet to say what they will do.

    Analysts said Centre leader Annie Loof could be asked to try next if Kristersson fails.
  formation: sweden-2018
  day: 2018-11-07

- id: sweden-democrats-yes
  language: en
  style: local
  text: |
    Published: 13 November 2018, 17:42

    The Sweden Democrats will vote for Ulf Kristersson in tomorrow's prime ministerial vote, party leader Jimmie Åkesson announced on Tuesday.

    He told reporters in the Riksdag that the decision was "no blank cheque" and that his party might still bring down a Moderate-led government over its budget.

    The yes from the nationalists is unlikely to change the result. Both the Centre Party and the Liberals said on 7 November that they would vote no, and without their 51 seats the Moderates, the Christian Democrats and the Sweden Democrats only get to 154.

    There had been speculation that some Liberal MPs would break ranks. A party spokesperson denied this.

    If the Riksdag rejects four candidates, a new election must be held within three months.
  formation: sweden-2018
  day: 2018-11-13

- id: sweden-left-abstains-2
  language: en
  style: agency
  text: |
    STOCKHOLM, Jan 16, 2019 - Sweden's Left Party said on Wednesday it would abstain when parliament votes on Stefan Lofven this week, all but ensuring the Social Democrat a second term as prime minister.

    Leader Jonas Sjostedt said the party could call a no-confidence vote later if the government went ahead with market rents or weaker job protection.

    Lofven needs only to avoid a majority against him. The council of the Centre Party decided on Saturday to let him govern, and that of the Liberals did the same on Sunday, in return for tax cuts and labour market reforms.

    Speaker Andreas Norlen on Monday moved the vote to Friday, Jan 18, to give the parties more time.

    The Left had been angered by a clause in the deal that denies it any influence. Sweden has been without a permanent government since the September election.
  formation: sweden-2018
  day: 2019-01-16

- id: iraq-speaker-two-names
  language: en
  style: local
  text: |
    BAGHDAD - 28 December 2025

    Two Sunni politicians will compete to become speaker of Iraq's new parliament after rival parties announced their candidates on Sunday, a day before the house meets for the first time.

    Taqaddum, the Sovereignty Alliance, the National Hasm Alliance and the Jamahir Party put forward Haibat al-Halbousi, a Taqaddum lawmaker from Anbar. Hours later the Azm Alliance nominated its leader, Muthanna al-Samarrai.

    By custom the speaker is a Sunni, the prime minister a Shiite and the president a Kurd.

    A lawmaker from the Coordination Framework said the Shiite bloc would prefer a single name and might ask one of the two men to step aside. The Kurdistan Democratic Party has not said whom it will support.

    The 329-seat parliament was elected on 11 November. Its two deputy speakers are also due to be chosen on Monday.
  formation: iraq-2025
  day: 2025-12-28

- id: iraq-85-present
  language: en
  style: agency
  text: |
    BAGHDAD, Jan 27, 2026 - Iraq's parliament failed to elect a president on Tuesday because too few lawmakers turned up.

    Only 85 members came to the chamber, the parliament's media office said. Two-thirds of the 329 are needed to open the vote. No new date was given.

    The speaker, Haibat al-Halbousi, had on Sunday summoned lawmakers to Tuesday's session. His office said both main Kurdish parties had since asked for more time to agree on a joint candidate.

    The Kurdistan Democratic Party is running Foreign Minister Fuad Hussein, while the Patriotic Union of Kurdistan wants former environment minister Nizar Amedi.

    Once elected, the president has 15 days to ask the nominee of the largest bloc to form a government. That is expected to be former premier Nouri al-Maliki, although several Shiite leaders are reported to have doubts.
  formation: iraq-2025
  day: 2026-01-27

- id: iraq-kdp-boycott-april
  language: en
  style: local
  text: |
    ERBIL, Kurdistan Region - April 10, 2026

    The Kurdistan Democratic Party (KDP) said on Friday that its lawmakers will boycott Saturday's session of the Iraqi parliament to elect a president.

    In a statement, the KDP bloc said the presidency and the premiership had to be settled together and that no agreement had been reached on either.

    The parliament's presidium on Monday scheduled the vote for April 11, more than two months after the constitutional deadline passed.

    The Patriotic Union of Kurdistan (PUK), whose candidate is Nizar Amedi, denied that it had struck a secret deal with Shiite parties. A PUK official said he was confident that at least 220 lawmakers would attend.

    Sources close to the Coordination Framework told us that some of its members may stay away as well.
  formation: iraq-2025
  day: 2026-04-10

- id: lebanon-71-present
  language: en
  style: agency
  text: |
    BEIRUT, Oct 13, 2022 - Lebanon's parliament could not hold a vote for a new president on Thursday, as just 71 of its 128 lawmakers were in the hall when Speaker Nabih Berri closed the session.

    Eighty-six must be present. Berri called another session for Oct 20.

    The Free Patriotic Movement, founded by outgoing President Michel Aoun, had said on Wednesday it would not attend on the anniversary of the 1990 Syrian assault that drove him from the palace.

    Hezbollah lawmaker Hassan Fadlallah told reporters his group would not vote for Michel Moawad, whom he described as a candidate of confrontation.

    Moawad won 36 votes in the first session last month. His backers hope to bring over some independents before Aoun's term ends on Oct 31.

    Western diplomats fear that the post could stay empty for months.
  formation: lebanon-2022
  day: 2022-10-13

- id: lebanon-jumblatt-azour
  language: en
  style: local
  text: |
    BEIRUT, 8 June 2023 - The Progressive Socialist Party's parliamentary bloc will vote for Jihad Azour in next week's presidential election session, it said after a meeting chaired by Taymour Jumblatt on Thursday.

    The eight MPs had been courted by both camps. Azour, a senior IMF official, faces Marada leader Sleiman Frangieh.

    Speaker Nabih Berri on Monday called the session for 14 June, the twelfth attempt to fill the post.

    The Free Patriotic Movement announced on Saturday, 3 June, that it was supporting Azour, though some of its MPs are said to be unhappy with the choice.

    Neither candidate is thought to have the 86 votes needed in the first round. Sources close to Ain al-Tineh hinted that Amal and its allies could walk out before a second one. There was no official comment.
  formation: lebanon-2022
  day: 2023-06-08

- id: lebanon-frangieh-out
  language: en
  style: agency
  text: |
    BEIRUT (Jan. 8, 2025) — Sleiman Frangieh withdrew from Lebanon's presidential race on Wednesday and said his Marada Movement would support army commander Gen. Joseph Aoun in Thursday's vote.

    The National Moderation bloc, made up of six mostly Sunni lawmakers, also endorsed Aoun, as did the Lebanese Forces and the Kataeb party after a meeting of opposition lawmakers in the evening.

    The Progressive Socialist Party had come out for the general on Dec. 18.

    Lebanon has had no president since October 2022. Aoun may need 86 votes because the constitution bars serving senior officials from the post, and it was not clear on Wednesday night whether he had them.

    Local television reported that Hezbollah and its ally Amal could drop their objections to him overnight, but neither has made any such announcement.
  formation: lebanon-2022
  day: 2025-01-08

- id: spain-vox-feijoo
  language: en
  style: agency
  text: |
    MADRID, Aug 22, 2023 - Spain's far-right Vox party said on Tuesday it would vote for conservative leader Alberto Nunez Feijoo to become prime minister, without asking for seats in his cabinet.

    Vox leader Santiago Abascal spoke after talks with King Felipe, who is meeting party leaders before naming a candidate.

    The support of Vox's 33 lawmakers still leaves Feijoo short of the 176 votes he needs. His People's Party won 137 seats in July.

    The Basque Nationalist Party told the king on Monday it would vote against Feijoo because his majority would rest on the far right. On the same day the Canarian Coalition, which has one seat, pledged him its vote.

    Acting Prime Minister Pedro Sanchez could be given a chance if Feijoo fails, but would need the help of Catalan separatists Junts.
  formation: spain-2023
  day: 2023-08-22

- id: spain-upn-no
  language: en
  style: local
  text: |
    Madrid, 2 October 2023

    The Navarrese People's Union (UPN) will vote against Pedro Sánchez if he seeks a new term, its only member of Congress told King Felipe VI at the Zarzuela Palace on Monday.

    The small conservative party blames the Socialist leader for his dealings with EH Bildu and Junts.

    Two other regional parties kept their cards close to their chest. The Basque nationalists of the PNV asked for guarantees covering the whole term, and the Canarian Coalition said it was too early to speak of a vote.

    The People's Party ruled out an abstention in favour of Sánchez on Friday, after its own candidate had lost a second ballot: Alberto Núñez Feijóo said the PP would vote no.

    The king is expected to name Sánchez as candidate, possibly as early as tomorrow.
  formation: spain-2023
  day: 2023-10-02

- id: spain-pnv-cc-yes
  language: en
  style: agency
  text: |
    MADRID, Nov 10, 2023 - Spain's acting prime minister, Pedro Sanchez, secured the votes for another term on Friday when two regional parties agreed to back him.

    The Basque Nationalist Party, which has five seats, signed a pact with the Socialists in Congress. The Canarian Coalition's single lawmaker will also vote for Sanchez, the party said, even though it remains opposed to an amnesty for Catalan separatists.

    Junts, the party of former Catalan leader Carles Puigdemont, promised its seven votes on Thursday in return for the amnesty.

    Sanchez can now count on 179 lawmakers in the 350-seat house. The investiture debate is likely to be held next week, but the speaker has not yet fixed a date.

    Thousands protested outside Socialist offices. The People's Party said it might take the amnesty law to European courts.
  formation: spain-2023
  day: 2023-11-10

- id: bulgaria-four-for-speaker
  language: en
  style: local
  text: |
    SOFIA, October 18 2022

    Four parliamentary groups have named candidates for Speaker on the eve of the first sitting of Bulgaria's 48th National Assembly.

    GERB-UDF, the largest group with 67 MPs, on October 18 nominated former transport minister Rossen Zhelyazkov. We Continue the Change nominated Nikola Minchev, who held the post until June, the Bulgarian Socialist Party nominated Kristian Vigenin, and Vuzrazhdane nominated Petar Petrov.

    A Speaker needs more than half of the votes cast, and none of the four appears to have that much support. Democratic Bulgaria said that it would decide tomorrow morning.

    President Roumen Radev on October 10 convened the new parliament for October 19, when the election of the Speaker is first on the agenda.

    Media reports that the Movement for Rights and Freedoms would propose a candidate of its own were denied by the party.
  formation: bulgaria-2022
  day: 2022-10-18

- id: bulgaria-ppdb-not-with-gerb
  language: en
  style: agency
  text: |
    SOFIA, May 16, 2023 - Bulgaria's reformist PP-DB coalition on Tuesday ruled out governing with the centre-right GERB party of former premier Boyko Borissov, dampening hopes of an end to two years of deadlock.

    "We will not be part of a cabinet with GERB, and we will not prop one up," a PP-DB leader said after a meeting of its lawmakers.

    GERB, which finished first in April's election, on Monday nominated EU Commissioner Mariya Gabriel for prime minister. She has a week to present a cabinet.

    GERB has 69 seats in the 240-member chamber and PP-DB 64. Gabriel could turn to the ethnic Turkish MRF party and the populist ITN, but the three would still be a few votes short.

    If three attempts fail, President Rumen Radev must call what would be the sixth election since 2021.
  formation: bulgaria-2022
  day: 2023-05-16

- id: bulgaria-three-against-denkov
  language: en
  style: agency
  text: |
    SOFIA, June 5, 2023 - Bulgaria's parliament will vote on Tuesday on a government led by Nikolai Denkov, the speaker's office announced on Monday after the former education minister handed his list of ministers to the president.

    The Socialists, the nationalist Revival party and the populist There Is Such a People said they would vote against him.

    Denkov's PP-DB alliance and its old rival GERB have 133 of 240 seats between them. Under their deal he would hand over to GERB's Mariya Gabriel after nine months.

    The Movement for Rights and Freedoms, with 36 lawmakers, has not taken a decision. One of its members suggested that it might take no part in the vote.

    Talks nearly collapsed in May over a leaked recording in which PP leaders discussed the security services.
  formation: bulgaria-2022
  day: 2023-06-05

- id: israel-levy-abekasis
  language: en
  style: local
  text: |
    March 10, 2020, 6:15 pm

    Gesher leader Orly Levy-Abekasis said Tuesday that she will not support a minority government that relies on the votes of the Joint List, dealing a heavy blow to Blue and White chairman Benny Gantz.

    In a Facebook post, the MK also said she no longer felt bound by her alliance with Labor and Meretz, on whose slate she was elected last week.

    Without her, Gantz would have at most 61 of the Knesset's 120 members on his side, and two lawmakers in his own party are thought to be against the plan too.

    A Likud source claimed that Levy-Abekasis was on her way to Prime Minister Benjamin Netanyahu's bloc, which has 58 seats. Her office denied it.

    President Reuven Rivlin is due to start consultations on Sunday.
  formation: israel-2020
  day: 2020-03-10

- id: israel-edelstein-quits-2
  language: en
  style: agency
  text: |
    JERUSALEM, March 25, 2020 - The speaker of Israel's parliament resigned on Wednesday rather than obey a Supreme Court order to hold a vote on his successor.

    Yuli Edelstein, an ally of Prime Minister Benjamin Netanyahu, accused the judges of meddling in the work of the Knesset. His resignation takes effect in 48 hours.

    Late in the evening the court put the longest-serving lawmaker, Labour's Amir Peretz, in charge, and he summoned the Knesset to elect a new speaker on Thursday.

    Blue and White, the party of Netanyahu's rival Benny Gantz, nominated Meir Cohen for the post. He is widely expected to win, since 61 of the 120 lawmakers had asked for the vote.

    Likud has warned that electing Cohen would end any chance of a unity government to fight the coronavirus.
  formation: israel-2020
  day: 2020-03-25

- id: israel-yamina-opposition
  language: en
  style: agency
  text: |
    JERUSALEM (May 14, 2020) — Israel's right-wing Yamina party said Thursday it was going into the opposition and would vote against the new government of Prime Minister Benjamin Netanyahu, its partner for years.

    Defense Minister Naftali Bennett, who leads Yamina, complained that the party had been offered only minor posts.

    The swearing-in, planned for Thursday night, was called off at the last minute as Likud lawmakers quarreled over Cabinet jobs. The Knesset will instead vote on the government on Sunday, its speaker's office said.

    Under a power-sharing deal, Netanyahu is to hand over to former military chief Benny Gantz after 18 months.

    Rafi Peretz, the education minister, was reported to be close to leaving Yamina for a post in the new government. It would be Israel's largest ever, with more than 30 ministers.
  formation: israel-2020
  day: 2020-05-14

- id: germany-kloeckner-named-2
  language: en
  style: agency
  text: |
    Berlin, 17 March 2025 - Germany's conservatives on Monday nominated former agriculture minister Julia Klöckner as the next president of the Bundestag.

    Friedrich Merz, the leader of the Christian Democrats (CDU), proposed her to lawmakers of his party and its Bavarian sister, the CSU, who gave their approval together.

    The new parliament was on the same day convened for 25 March, when it is to elect its president. The office traditionally goes to the largest group, and the CDU/CSU has 208 of the 630 seats.

    The far-right Alternative for Germany is expected to claim one of the vice-presidents' posts. Its candidates have repeatedly failed to win a majority in the past.

    Merz hopes to be elected chancellor by Easter, but his coalition talks with the Social Democrats could take longer.
  formation: germany-2025
  day: 2025-03-17

- id: germany-spd-members-yes-2
  language: en
  style: agency
  text: |
    BERLIN, April 30, 2025 - Germany's Social Democrats will vote for conservative leader Friedrich Merz as chancellor next week after their members approved a coalition with him, the party said on Wednesday.

    Almost 85 percent of those who took part said yes, although the SPD's youth wing had campaigned for a no.

    Merz's own Christian Democrats agreed on Monday to elect him on the basis of the coalition agreement. Their Bavarian allies, the CSU, had done so on April 10.

    The three parties hold 328 seats in the Bundestag, 12 more than Merz needs. The ballot on May 6 is secret.

    SPD co-leader Lars Klingbeil is tipped to become finance minister and vice chancellor. It remains unclear whether his fellow leader Saskia Esken will join the cabinet.
  formation: germany-2025
  day: 2025-04-30

- id: germany-after-first-ballot
  language: en
  style: local
  text: |
    Tuesday, May 6, 2025 - 2:05 pm

    The Greens and the Left Party will not help Friedrich Merz into the chancellery, both said on Tuesday, hours after the conservative leader fell six votes short in the Bundestag.

    The Greens' parliamentary leaders told Merz that their 85 MPs would vote against him again. The Left said its answer was no as well, but that it was willing to waive the waiting period so that a second round could be held quickly.

    Merz got 310 votes in the morning's secret ballot; he needs 316. His coalition of CDU/CSU and SPD has 328 seats, so at least 18 of its members must have refused to back him.

    Who they were is a matter of guesswork. SPD leader Lars Klingbeil rejected suggestions that the rebels came from his ranks.

    A second vote could take place this afternoon.
  formation: germany-2025
  day: 2025-05-06

- id: ireland-adams-nominated
  language: en
  style: local
  text: |
    Tue, Mar 8, 2016, 16:20

    Sinn Féin is to nominate Gerry Adams for taoiseach when the new Dáil meets on Thursday, the party announced today after a meeting of its 23 TDs.

    Deputy leader Mary Lou McDonald said voters deserved an alternative to Fine Gael and Fianna Fáil.

    Mr Adams has no realistic prospect of being elected. Enda Kenny and Micheál Martin are both expected to be proposed as well, and neither is likely to come near the 79 votes required.

    Labour has yet to decide how its seven TDs will vote. It was suggested last night that some Independents might support Mr Kenny if he promised them a rural development fund, but a Fine Gael spokesman said no such offer had been made.

    The Dáil will first elect a ceann comhairle, for the first time by secret ballot.
  formation: ireland-2016
  day: 2016-03-08

- id: ireland-april-abstentions
  language: en
  style: agency
  text: |
    DUBLIN, April 6, 2016 - Ireland's Labour Party and a group of independent lawmakers said on Wednesday they would abstain in a parliamentary vote on Enda Kenny, who looks certain to miss out on re-election as prime minister for a second time.

    Labour, the junior partner in Kenny's outgoing coalition, backed him in the first vote last month but said it now saw its place outside government.

    The Independent Alliance, which has six seats, said it would abstain on Kenny because talks on a programme were not finished.

    Kenny's Fine Gael has 50 seats in the 158-member Dail and Fianna Fail 43. The two rivals are under pressure to work together and their leaders may meet later on Wednesday.

    Some Fine Gael ministers have raised the possibility of a second election, an idea that Kenny has played down.
  formation: ireland-2016
  day: 2016-04-06

- id: ireland-vote-on-friday-2
  language: en
  style: local
  text: |
    DUBLIN, Thursday 5 May 2016

    The Dáil will vote for a taoiseach at noon tomorrow, it was confirmed this afternoon, 69 days after the general election.

    It will be the fourth attempt. Fianna Fáil committed itself on Tuesday to abstaining on Enda Kenny's nomination, as part of a deal under which it will let a Fine Gael minority government pass three budgets.

    That means Mr Kenny needs 58 votes, eight more than his party has. Independent TDs received a draft programme for government today and were still reading it this evening. Michael Lowry is thought to be on board, and Katherine Zappone could follow.

    The Green Party's two TDs are likely to abstain, a source said.

    If the vote is lost, Mr Kenny would come under heavy pressure to call a new election.
  formation: ireland-2016
  day: 2016-05-05

- id: nepal-maoists-uml-out
  language: en
  style: agency
  text: |
    KATHMANDU, Sept 17, 2010 - Nepal's two biggest communist parties said on Friday they would boycott further votes for a prime minister, after Maoist leader Prachanda gave up his bid for the job.

    The Maoists and the Communist Party of Nepal (UML) signed a three-point agreement to stay out of the voting until there is a consensus on a national government.

    Seven rounds have failed to produce a winner since Prime Minister Madhav Kumar Nepal stepped down in June. After the last one, on Sept 7, the speaker called the eighth for Sept 26.

    That leaves Ram Chandra Poudel of the Nepali Congress as the only candidate. His party, which has 114 of 601 seats, dismissed reports that he was about to withdraw as well.

    The Madhesi parties from the southern plains could yet tip the balance but are divided.
  formation: nepal-2010
  day: 2010-09-17

- id: nepal-uml-whip
  language: en
  style: local
  text: |
    KATHMANDU, Jan 12, 2011: The CPN-UML on Wednesday ordered its lawmakers to vote against Ram Chandra Poudel, the Nepali Congress candidate and the only one left, in today's prime ministerial election.

    The whip was issued after a meeting of the party's parliamentary board this morning. Until now the UML had stayed out of the voting.

    The Maoists will also vote against Poudel, a spokesman for the party said on Wednesday.

    Together the two parties have more than 340 seats in the 601-member House, so that Poudel faces certain defeat in what would be the 17th round.

    Congress leaders were locked in talks at noon. Some of them want Poudel to pull out before the House meets, according to a central committee member, while others insist that he should fight to the end.
  formation: nepal-2010
  day: 2011-01-12

- id: nepal-four-candidates
  language: en
  style: agency
  text: |
    KATHMANDU, Feb 2, 2011 - Four candidates will fight for the post of Nepal's prime minister after nominations closed on Wednesday.

    The Maoists, the largest party, nominated their chairman Pushpa Kamal Dahal, better known as Prachanda. The Nepali Congress again put up Ram Chandra Poudel, and the Communist Party of Nepal (UML) its leader Jhala Nath Khanal. Bijay Kumar Gachhadar was nominated by an alliance of three Madhesi parties.

    Parliament last week set the vote for Thursday, under new rules that forbid lawmakers to remain neutral.

    None of the four has a majority of his own, and a second round may be needed on Saturday. Prachanda has hinted that he could make way for Khanal in that case, but a Maoist official denied there was any deal.

    Nepal has been run by a caretaker government for seven months.
  formation: nepal-2010
  day: 2011-02-02

- id: austria-nobody-with-fpoe
  language: en
  style: agency
  text: |
    VIENNA, Oct 22, 2024 - Austria's president on Tuesday asked conservative Chancellor Karl Nehammer to form a government, passing over the far-right Freedom Party (FPO) although it won last month's election.

    Alexander Van der Bellen said no other party was prepared to govern with FPO leader Herbert Kickl.

    The liberal NEOS and the Greens both said on Tuesday they would not work with the FPO. The Social Democrats had ruled out any cooperation with it on Friday, and Nehammer's People's Party had said on Oct 15 that it would not make Kickl chancellor.

    Nehammer is expected to open talks with the Social Democrats. The two parties have 92 of 183 seats, a majority of one, and might look for a third partner.

    Kickl called the decision a slap in the face for his voters.
  formation: austria-2024
  day: 2024-10-22

- id: austria-greens-for-bures
  language: en
  style: local
  text: |
    Vienna | 23 October 2024

    Austria's Greens will vote for Social Democrat Doris Bures as president of the National Council tomorrow, and not for the candidate of the far-right FPÖ, the party said on Wednesday.

    The FPÖ formally nominated Walter Rosenkranz for the post the same day. The lawyer belongs to a duelling fraternity, which the Greens say makes him unfit to represent parliament.

    By tradition the largest group provides the president. The FPÖ has 57 of the 183 seats, so Rosenkranz depends on votes from other parties. The People's Party has called him "electable" but its MPs may vote as they please.

    Jewish student groups have announced a protest outside the parliament building.

    Should Rosenkranz fail, the FPÖ could come up with another name. A party spokeswoman did not want to comment on that.
  formation: austria-2024
  day: 2024-10-23

- id: austria-neos-leaves-2
  language: en
  style: agency
  text: |
    VIENNA, Jan 3, 2025 - Austria's liberal NEOS party pulled out of coalition talks on Friday and said it would go into opposition, throwing efforts to keep the far right out of power into disarray.

    NEOS leader Beate Meinl-Reisinger said the People's Party (OVP) and the Social Democrats lacked the courage for reforms of pensions and the budget. Her party would decide on each bill in parliament on its merits and was ready to support sensible ones, she added.

    The other two parties could carry on alone, but would have a majority of just one seat. Chancellor Karl Nehammer's next steps were not immediately clear.

    Some in the OVP are said to favour talks with the Freedom Party, which won September's election. Polls suggest it would gain further if a new vote were held.
  formation: austria-2024
  day: 2025-01-03

- id: israel-recommendations-2
  language: en
  style: agency
  text: |
    JERUSALEM, April 5, 2021 - Israel's parties told President Reuven Rivlin on Monday whom they want as prime minister, and nobody emerged with a majority.

    Benjamin Netanyahu was recommended by his Likud, by the ultra-Orthodox parties Shas and United Torah Judaism and by Religious Zionism, 52 lawmakers in all. Yair Lapid was named by his own Yesh Atid, Blue and White, Yisrael Beitenu, Labour and Meretz, which together have 45. Yamina's delegation asked Rivlin to pick its leader, Naftali Bennett.

    It takes 61 seats to govern. New Hope, the Joint List and Ra'am put forward no one. A person close to Gideon Saar said New Hope could still come round to Lapid.

    Shas leader Aryeh Deri told reporters outside the residence that his party would not sit in any coalition without Likud.

    Rivlin is expected to make his choice by Wednesday.
  formation: israel-2021
  day: 2021-04-05

- id: israel-bennett-turns
  language: en
  style: local
  text: |
    Bennett walks away from 'change' government
    13 May 2021, 22:40

    Yamina will not join a government that needs the votes of Ra'am, party leader Naftali Bennett said on Thursday evening, after a third night of riots in Lod, Acre and other mixed cities. A cabinet hanging on Mansour Abbas could not restore order there, he argued.

    The announcement all but ends the talks he has held with Yair Lapid, whose mandate to form a government runs out on June 2. Lapid said he would go on trying.

    Likud officials claimed that Bennett was already negotiating with Prime Minister Benjamin Netanyahu about a place on the party's list. A Yamina spokeswoman would not confirm it. Blue and White denied a report that Benny Gantz had been promised the first turn as premier.

    Without Yamina's seven seats neither camp gets to 61.
  formation: israel-2021
  day: 2021-05-13

- id: israel-vote-on-sunday-3
  language: en
  style: agency
  text: |
    JERUSALEM, June 8, 2021 - Israel's parliament will vote on Sunday, June 13, on a government that would end Benjamin Netanyahu's 12 years in power, Speaker Yariv Levin announced on Tuesday.

    Under the plan Naftali Bennett would be prime minister until 2023 and then make way for centrist Yair Lapid. Their alliance of eight parties counts on 61 of the 120 members, so that a single defector could sink it.

    Likud is reported to be courting at least two lawmakers of Yamina. One of them, Nir Orbach, met Bennett in the morning; neither would say what came of it.

    The mainly Arab Joint List said on June 1 that it would vote against Bennett, though two of its six members have hinted they might abstain if it came down to them.

    Levin, a Likud member, had been accused of playing for time.
  formation: israel-2021
  day: 2021-06-08

- id: iraq-again-no-quorum-in-sight
  language: en
  style: agency
  text: |
    BAGHDAD, March 29, 2022 - Iraq's second attempt within a week to elect a president looked doomed on Tuesday when two of the groups that thwarted the first said they would be missing again.

    The Coordination Framework, an alliance of Shi'ite parties close to Iran, said it would not attend Wednesday's session because there was no agreement. The Patriotic Union of Kurdistan said its boycott stood.

    Saturday's sitting collapsed when only 202 of the 329 members came to the chamber. The constitution, as the top court reads it, demands 220.

    A lawmaker of the Kurdistan Democratic Party told state television that all 31 members of his bloc would be there. Some independents are rumoured to be wavering.

    If no president is found by April 6, parliament could face calls for its dissolution.
  formation: iraq-2021
  day: 2022-03-29

- id: iraq-sadr-thirty-days
  language: en
  style: local
  text: |
    Sadr sends his bloc to the opposition benches
    Baghdad | Sunday, 15 May 2022

    Muqtada al-Sadr said on Sunday that his movement, the largest in parliament, was going into opposition for thirty days. If the other parties fail to produce a government in that time, he added, he would have "something else to say".

    Seven months after the election Iraq has neither a new president nor a new cabinet. Sadr's alliance with the KDP and the Sunni bloc Siyada could not gather two thirds of the members.

    The rival Coordination Framework announced on 26 April that it would stay away from any session to choose the president until it had settled with the Sadrists which side is the largest bloc.

    Framework politicians gave a cautious welcome to Sunday's statement. There was talk in the evening of an invitation to Masoud Barzani, which his office denied.
  formation: iraq-2021
  day: 2022-05-15

- id: iraq-thursday-for-president
  language: en
  style: agency
  text: |
    BAGHDAD, Oct 11, 2022 - The speaker of Iraq's parliament on Tuesday summoned lawmakers to elect a president on Thursday, October 13, a year after a general election that has yet to yield a government.

    The vote is the only item on the agenda, a statement by Mohammed al-Halbousi's office said.

    The two main Kurdish parties have not agreed on a name. A Kurdish website reported that the KDP could drop its contender in favour of Abdul Latif Rashid, a former water minister; a party official called this speculation.

    The new head of state has 15 days to ask the nominee of the largest bloc to form a cabinet. The Coordination Framework picked Mohammed Shia al-Sudani for prime minister on July 25. Two days later followers of Moqtada al-Sadr stormed the parliament building in protest.
  formation: iraq-2021
  day: 2022-10-11

- id: belgium-cdh-out
  language: en
  style: local
  text: |
    CdH chooses opposition at every level
    The Brussels Reader, 5 June 2019

    The Humanist Democratic Centre will not take part in any government, party leader Maxime Prévot said on Wednesday. The centrists, who lost four of their nine seats in the federal parliament on 26 May, want to "listen and rebuild".

    That makes the arithmetic harder for Didier Reynders and Johan Vande Lanotte, the two men whom King Philippe has asked to look for a way forward. The largest parties on either side of the language border, the N-VA and the PS, have hardly spoken to each other.

    Ecolo, the French-speaking Greens, ruled out a coalition with the N-VA on 27 May. Whether their Flemish sister party Groen would do the same is not known.

    Some liberals think a purple-green majority may be on the cards by the autumn.
  formation: belgium-2019
  day: 2019-06-05

- id: belgium-de-wever-offers-himself
  language: en
  style: agency
  text: |
    BRUSSELS, March 14, 2020 - Flemish nationalist leader Bart De Wever put himself forward on Saturday as prime minister of an emergency government that would steer Belgium through the coronavirus outbreak.

    The cabinet he has in mind would bring together six parties and last a year. It ran into trouble within hours. Paul Magnette, head of the French-speaking Socialist Party (PS), said his party would not vote for De Wever: this was no moment to hand the wheel to somebody else.

    Magnette's own pledge of February 14 not to govern with the N-VA had seemed to soften in recent days.

    The liberal MR proposed that caretaker premier Sophie Wilmes carry on with full powers. The Christian Democrats are said to be open to both ideas.

    Belgium has been without a full government since December 2018.
  formation: belgium-2019
  day: 2020-03-14

- id: belgium-wilmes-sworn-in
  language: en
  style: agency
  text: |
    BRUSSELS (March 17, 2020) - Sophie Wilmes took the oath as Belgium's prime minister on Tuesday, and the Chamber's president, Patrick Dewael, called a vote of confidence for Thursday, when members will be spread over three rooms to keep their distance.

    Her coalition of liberals and Flemish Christian Democrats has only 38 of 150 seats. It leans on parties that stay out of the cabinet. The French-speaking Socialists of the PS said on Monday they would vote for her, and so did the small Brussels party DéFI.

    The N-VA, the biggest party, announced on Monday that it would deny Wilmes its confidence, while leaving the door ajar for talks about special powers. Far-right Vlaams Belang said on Tuesday its members would vote no.

    Wilmes has promised to come back to parliament within six months. An early election afterwards cannot be excluded.
  formation: belgium-2019
  day: 2020-03-17

- id: greece-dimas-named-2
  language: en
  style: agency
  text: |
    ATHENS, Dec 9, 2014 - Greece's governing parties, New Democracy and PASOK, on Tuesday named former European commissioner Stavros Dimas as their candidate for president, in a gamble that sent the Athens stock exchange to its worst day in decades.

    Parliament will hold the first ballot on December 17, its speaker announced. Prime Minister Antonis Samaras controls 155 of 300 seats. Dimas needs 200 votes in the first two rounds and 180 in a third; if that fails too, the house is dissolved.

    The Democratic Left said none of its ten deputies would vote for Dimas in any round. Panos Kammenos, leader of the Independent Greeks, said his party was also against him.

    The government hopes to win over some of the 24 independents. Several have signalled they might be persuaded.
  formation: greece-2014
  day: 2014-12-09

- id: greece-golden-dawn-no-2
  language: en
  style: local
  text: |
    Golden Dawn: No votes for Dimas
    Wednesday December 24, 2014 (17:25)

    Golden Dawn on Wednesday put an end to talk that its lawmakers might rescue the government's presidential candidate next week. None of them will vote for Stavros Dimas, the far-right party said in a statement.

    Dimas himself had let it be known that he did not wish to be elected with the party's help.

    The former commissioner received 168 votes on Tuesday, eight more than in the first round. In the last one he must reach 180. Government officials believe that up to seven deputies could yet change sides, among them members of Independent Greeks.

    They cannot hope for the Communists: Dimitris Koutsoumbas made it plain on December 11 that KKE's 12 MPs would not vote for Dimas.

    Failure would lead to a general election by early February.
  formation: greece-2014
  day: 2014-12-24

- id: greece-pavlopoulos
  language: en
  style: agency
  text: |
    ATHENS, 17 February 2015 - Greek Prime Minister Alexis Tsipras reached across party lines on Tuesday and chose Prokopis Pavlopoulos, a conservative former interior minister, as SYRIZA's candidate for president.

    New Democracy, in whose governments Pavlopoulos served, said it would naturally vote for him. With SYRIZA's 149 seats and the conservatives' 76 he is well above the 180 votes required.

    The centrist party To Potami put up a rival, the constitutional lawyer Nikos Alivizatos, and PASOK announced that its 13 lawmakers would support him.

    On Tuesday the speaker convened parliament for Wednesday to hold the vote. The Communists are expected to answer "present", which amounts to an abstention.

    Greek media had tipped Dimitris Avramopoulos, the EU's migration commissioner, for the post until the last moment.
  formation: greece-2014
  day: 2015-02-17

- id: portugal-costa-at-belem
  language: en
  style: agency
  text: |
    LISBON, Oct 20, 2015 - Portuguese Socialist leader Antonio Costa told President Anibal Cavaco Silva on Tuesday that his party was ready to govern and that he should be appointed prime minister.

    The Socialists came second in the October 4 election with 86 of 230 seats. The centre-right alliance of Prime Minister Pedro Passos Coelho won 107 and lost its majority.

    Catarina Martins, who heads the Left Bloc, said after her own audience that her 19 deputies would vote down a new government under Passos Coelho. They would not stand in the way of one led by Costa, she said.

    The president hears the Communists on Wednesday. A deal between them and the Socialists is still being worked on, and there are doubts in both parties. Analysts think Cavaco Silva may turn to Passos Coelho first.
  formation: portugal-2015
  day: 2015-10-20

- id: portugal-two-for-the-chair
  language: en
  style: local
  text: |
    Passos Coelho gets first try as left closes ranks
    The Tagus Post - Thursday 22 October 2015

    President Cavaco Silva asked Pedro Passos Coelho on Thursday evening to form a government, though the parties of the left have enough votes to topple it.

    The Communist Party was quick to repeat that it would reject the prime minister's programme in parliament. The Socialists' national commission was still meeting as we went to press; several of its members predicted a similar decision.

    A first trial of strength comes when the new Assembly chooses its Speaker. The Socialists on Thursday put forward Eduardo Ferro Rodrigues, a former party leader. PSD and CDS answered with Fernando Negrão, who was briefly justice minister.

    By custom the post falls to the largest party. With 122 members the left could break with that, if it holds together in a secret ballot.
  formation: portugal-2015
  day: 2015-10-22

- id: portugal-right-wants-rejection
  language: en
  style: agency
  text: |
    LISBON (December 1, 2015) - Portugal's two centre-right parties will try to bring down the minority Socialist government this week, less than ten days after it took office.

    The Social Democratic Party (PSD) and the CDS said on Tuesday that they would table a joint motion to reject the programme of Prime Minister Antonio Costa and vote for it.

    They have 107 of the 230 seats, so the attempt has little chance. Costa can count on the Left Bloc, the Communists and the Greens, with whom he struck separate deals in November.

    The only member of the animal rights party PAN said he was still reading the document and had not made up his mind.

    Newspapers speculated that a handful of PSD deputies might abstain; the party's parliamentary leader dismissed that as fantasy.
  formation: portugal-2015
  day: 2015-12-01

- id: pakistan-mqm-crosses
  language: en
  style: agency
  text: |
    ISLAMABAD, March 30, 2022 - Pakistan's Prime Minister Imran Khan lost his majority in parliament on Wednesday when a key ally went over to the opposition days before a no-confidence vote.

    Khalid Maqbool Siddiqui, leader of the Karachi-based Muttahida Qaumi Movement, told a news conference in the capital that the party's seven lawmakers would vote to remove Khan.

    The opposition needs 172 votes in the 342-seat National Assembly. It now claims 177, without counting the dissidents in Khan's own party.

    The vote was set on Wednesday for Sunday, April 3, according to the assembly's secretariat.

    Information Minister Fawad Chaudhry denied that the prime minister was about to step down. A televised address planned for the evening was put off without explanation.
  formation: pakistan-2022
  day: 2022-03-30

- id: pakistan-sharif-or-qureshi
  language: en
  style: local
  text: |
    Shehbaz, Qureshi file papers for PM's election
    Published April 10, 2022

    ISLAMABAD: The PML-N and the PPP on Sunday nominated Shehbaz Sharif for the office of prime minister, hours after Imran Khan had been voted out. The PTI fielded former foreign minister Shah Mahmood Qureshi.

    The National Assembly Secretariat issued a notice on Sunday convening the house for the election at 2pm on Monday, April 11.

    An MQM-P spokesman said on Sunday that his party's members would vote for Mr Sharif. The winner needs 172 votes.

    Earlier in the day the PTI's core committee discussed resigning from the assembly en masse. Fawad Chaudhry said this would happen if objections to Mr Sharif's papers were not upheld, but other participants spoke against it and the matter was left to Mr Khan.

    The PPP's Bilawal Bhutto-Zardari is tipped to become foreign minister.
  formation: pakistan-2022
  day: 2022-04-10

- id: pakistan-pti-walks-out
  language: en
  style: agency
  text: |
    ISLAMABAD (April 11, 2022) - Pakistani lawmakers elected Shehbaz Sharif prime minister on Monday after the party of his ousted predecessor Imran Khan refused to take part.

    Sharif, 70, a younger brother of three-time premier Nawaz Sharif, won 174 votes in the 342-member National Assembly.

    Shah Mahmood Qureshi, whom Khan's Pakistan Tehreek-e-Insaf (PTI) had nominated on Sunday, told the house before the count that the party was boycotting the election and that its members would give up their seats. They then left the chamber.

    Khan says he was toppled with the help of the United States, which Washington denies.

    Sharif has promised better relations with the West and may name a cabinet later this week. Elections are due by the autumn of 2023 but could come sooner, an aide suggested.
  formation: pakistan-2022
  day: 2022-04-11

- id: ni-no-speaker
  language: en
  style: agency
  text: |
    BELFAST, May 13, 2022 - Northern Ireland's new assembly was left without a speaker on its first day on Friday because the largest unionist party would not support anyone for the post.

    The Democratic Unionist Party (DUP) would not vote for a speaker until London had dealt with the post-Brexit trade rules it objects to, its leader Jeffrey Donaldson said before members met.

    Two names were put to the chamber: the Ulster Unionists proposed Mike Nesbitt, a former party leader, and the SDLP proposed Patsy McGlone. Neither got the cross-community backing that the law asks for.

    Without a speaker the assembly can do no business. Sinn Féin's Michelle O'Neill, in line to become the first nationalist First Minister, called it a shameful day.

    British Foreign Secretary Liz Truss is reported to be preparing a bill to override parts of the protocol.
  formation: northern-ireland-2022
  day: 2022-05-13

- id: ni-last-recall-before-deadline
  language: en
  style: local
  text: |
    Stormont recalled for eleventh-hour bid
    Tuesday 25 October 2022, 16:05

    MLAs have been summoned back to Parliament Buildings on Thursday to try once more to elect a Speaker. The recall was confirmed by the Assembly on Tuesday after a petition had gathered the thirty signatures it needs.

    It comes a day before the legal deadline for forming an Executive. If that passes, Secretary of State Chris Heaton-Harris says he will call a fresh election, possibly for 15 December.

    The DUP said on Tuesday that its MLAs would not support the election of a Speaker this week either. "Nothing has changed with the Protocol, so nothing changes with us," a party source said.

    Naomi Long of the Alliance Party urged the government to reform the rules instead of sending voters back to the polls. Suggestions that some DUP members would break ranks were rejected by the party.
  formation: northern-ireland-2022
  day: 2022-10-25

- id: ni-back-on-saturday
  language: en
  style: agency
  text: |
    BELFAST, Feb 1, 2024 - Northern Ireland's assembly will meet on Saturday to choose a speaker and restore power-sharing after two years of stalemate, its outgoing speaker Alex Maskey said on Thursday.

    He issued the summons hours after the House of Commons had passed two pieces of legislation that the Democratic Unionist Party (DUP) had made a condition of its return.

    In a letter to Maskey, DUP leader Jeffrey Donaldson wrote on Thursday that his members would now vote to elect a speaker.

    Michelle O'Neill of Sinn Féin is set to become First Minister. Who will serve beside her as deputy has not been disclosed; Emma Little-Pengelly is among those mentioned.

    Jim Allister, leader of the hardline Traditional Unionist Voice, accused Donaldson of surrender. Opinion polls suggest that he might gain from unionist discontent.
  formation: northern-ireland-2022
  day: 2024-02-01

- id: czechia-babis-alone-2
  language: en
  style: agency
  text: |
    PRAGUE, Oct 24, 2017 - Czech election winner Andrej Babis was running out of possible partners on Tuesday as the second-strongest party shut the door on him.

    The Civic Democrats (ODS) will not support a cabinet under a prime minister who faces criminal charges, their chairman Petr Fiala said. Babis is accused of fraud over a European subsidy worth two million euros. He calls the case a plot.

    The Christian Democrats (KDU-CSL) said on Monday that they would vote against any government he leads. The Pirates, newcomers with 22 seats, had already ruled out a coalition with his ANO movement on Saturday, when the votes were counted.

    ANO holds 78 of 200 seats. Babis may attempt a minority cabinet, which could look to the Communists or to the far-right SPD for help. He said he preferred not to.
  formation: czechia-2017
  day: 2017-10-24

- id: czechia-eve-of-january-vote
  language: en
  style: local
  text: |
    Cabinet heads for defeat in confidence vote
    Prague, 9 January 2018

    Andrej Babiš's minority government can expect no help from outside ANO this week. The Communists decided on Tuesday to vote against it. Their leader Vojtěch Filip cited gaps in the programme and the choice of some ministers.

    Tomio Okamura said on Tuesday that the SPD's 22 deputies would not give the cabinet their confidence either, as nobody had offered them a share in it.

    Speaker Radek Vondráček on Tuesday put the vote on the agenda for Wednesday, 10 January. It may slip, however, if deputies first want to deal with the police request to lift the prime minister's immunity.

    President Miloš Zeman has hinted that he would let Babiš try a second time. The Social Democrats might then be readier to talk, one of their regional governors told this newspaper.
  formation: czechia-2017
  day: 2018-01-09

- id: czechia-communist-pact-2
  language: en
  style: agency
  text: |
    PRAGUE, 10 July 2018 - The Czech Communist Party signed an agreement on Tuesday to vote for the government of Prime Minister Andrej Babis, giving it a say in national power for the first time since 1989.

    The party's 15 deputies will not join the cabinet, which is made up of Babis's ANO and the Social Democrats. Together the three have 108 seats in the 200-member lower house.

    On Sunday it was announced that the chamber would hold the confidence vote on Wednesday.

    The far-right SPD said on Tuesday it would vote against. Hundreds of people are expected to protest outside parliament.

    Some Social Democrats dislike the arrangement, and one former chairman may break ranks. Communist leader Vojtech Filip denied having been promised posts in state companies.
  formation: czechia-2017
  day: 2018-07-10

- id: spain-regional-parties-see-king
  language: en
  style: agency
  text: |
    MADRID, July 27, 2016 - Acting Prime Minister Mariano Rajoy's search for allies suffered a setback on Wednesday when three regional parties said after meeting King Felipe that they would vote against him.

    The Basque Nationalist Party (PNV), on whose five seats the conservatives had set some hope, will say no in the first round and in the second, its spokesman Aitor Esteban said.

    The two Catalan pro-independence forces, Republican Left (ERC) and the Democratic Party that used to be called Convergence, also announced votes against Rajoy.

    His People's Party won 137 of 350 seats in June. Ciudadanos, with 32, said on July 13 that it would abstain in the second round.

    The king could name a candidate on Thursday. Rajoy has not said whether he would accept, and aides do not exclude a third election.
  formation: spain-2016
  day: 2016-07-27

- id: spain-date-for-rajoy
  language: en
  style: local
  text: |
    Rajoy to face Congress at end of August
    18/08/2016 - 19:12

    Spain finally has a date. The speaker of Congress, Ana Pastor, announced on Thursday that deputies would vote on Mariano Rajoy's investiture on August 31, after a debate that opens the day before.

    She had just spoken to the acting prime minister, who earlier in the day began negotiations with Ciudadanos. Albert Rivera's party could turn its abstention into a yes, provided the PP signs up to its anti-corruption demands.

    Even then Rajoy would be seven seats short. Socialist leader Pedro Sánchez repeated on Wednesday that the PSOE would vote against him.

    Should nobody be elected within two months of the first vote, Spaniards might have to go to the polls on Christmas Day, a prospect that the PP is accused of using as a threat.
  formation: spain-2016
  day: 2016-08-18

- id: spain-socialists-let-rajoy-in
  language: en
  style: agency
  text: |
    MADRID, Oct 23, 2016 - Spain's Socialists decided on Sunday to abstain in the decisive vote on Mariano Rajoy, clearing the way for the conservative leader to start a second term after ten months of deadlock.

    The party's federal committee adopted the motion by 139 votes to 96. Javier Fernandez, who has run the party since Pedro Sanchez was forced out on October 1, said another election would have been worse.

    Rajoy needs more votes for than against in the second round. He has 170 on his side, from his People's Party, Ciudadanos and a deputy from the Canary Islands.

    The Catalan Socialists may defy the order; their leader Miquel Iceta said their council would decide on Tuesday. Sanchez has not revealed what he will do.

    Podemos leader Pablo Iglesias spoke of a grand coalition in disguise.
  formation: spain-2016
  day: 2016-10-23

- id: ireland-fine-gael-steps-back
  language: en
  style: agency
  text: |
    DUBLIN, Feb 17, 2020 - Irish Prime Minister Leo Varadkar's Fine Gael said on Monday it would go into opposition after finishing third in this month's election, leaving its rivals to find a government.

    The decision came at the end of a six-hour meeting of its 35 lawmakers. It was for Sinn Féin, which won the popular vote, and Fianna Fáil to show what they could do, Varadkar said.

    Fianna Fáil, with 38 of the 160 seats, ruled out governing with Sinn Féin on February 13.

    Some in Fine Gael believe the party could be drawn back into talks if everything else fails. Sinn Féin leader Mary Lou McDonald has met the Greens and smaller left-wing parties but is well short of the 80 votes required.

    Parliament gathers for the first time on Thursday. No prime minister is expected to be elected.
  formation: ireland-2020
  day: 2020-02-17

- id: ireland-four-names
  language: en
  style: local
  text: |
    No Taoiseach as Dáil rejects all four nominees
    Thu 20 Feb 2020 | Updated 20:31

    The 33rd Dáil sat for the first time today and went home without choosing a Taoiseach.

    Four party leaders were proposed by their own side: Leo Varadkar by Fine Gael, Micheál Martin by Fianna Fáil, Mary Lou McDonald by Sinn Féin and Eamon Ryan by the Green Party. Ms McDonald did best with 45 votes. Eighty are needed.

    Mr Varadkar travelled to Áras an Uachtaráin in the evening to hand in his resignation. He remains in office until a successor is found.

    Mr Martin told TDs that it would take time. He is understood to favour an arrangement with Fine Gael and the Greens, although a number of his backbenchers would sooner look at Sinn Féin.

    Sources in several parties think a second election this summer can't be ruled out.
  formation: ireland-2020
  day: 2020-02-20

- id: ireland-small-parties-decline
  language: en
  style: local
  text: |
    Smaller parties turn down the big two
    Monday, April 6th 2020

    Fianna Fáil and Fine Gael will have to look harder for a third partner. Labour said on Monday that it was going into opposition, where it believes voters sent it in February.

    The Social Democrats, who have six TDs like Labour, said on the same day that they would not enter government with the two parties.

    The two civil war rivals hold 72 of the 160 seats between them and hope to finish a joint policy paper after Easter. A minister said there was unlikely to be a new government before the end of the month.

    That leaves the Greens and a string of independents. Eamon Ryan has floated a national unity government during the pandemic; some of his TDs may want to hear more from Micheál Martin before they decide.
  formation: ireland-2020
  day: 2020-04-06

- id: none-thailand-senators
  language: en
  style: agency
  text: |
    BANGKOK, July 12, 2023 - Several Thai senators said on Wednesday they would abstain when parliament votes on a new prime minister, dimming the hopes of election winner Pita Limjaroenrat.

    Pita, 42, is the only candidate for Thursday's vote. His Move Forward Party and seven allies have 312 seats in the lower house, but he needs 375 votes in a joint sitting with the Senate, whose 250 members were picked under the military.

    The Bhumjaithai Party said it would not vote for anybody who wants to amend the law against insulting the monarchy.

    Hours earlier the election commission had asked the Constitutional Court to suspend Pita over shares in a media company. He denies wrongdoing. If he falls short, a second vote could be held next week.
  formation: null
  day: null

- id: none-scotland-greens
  language: en
  style: agency
  text: |
    EDINBURGH, April 25, 2024 - The Scottish Greens said on Thursday they would vote against First Minister Humza Yousaf in a motion of no confidence, hours after he had ended their power-sharing deal.

    Yousaf's Scottish National Party has 63 of the 129 seats at Holyrood. The motion was tabled by the Scottish Conservatives. Labour and the Liberal Democrats said they would support it.

    That could leave the decision to Ash Regan, the only member of the Alba Party, who defected from the SNP last year. She said she would write to Yousaf with her terms.

    The vote is expected next week. Defeat would not force him to resign by law, but few think that he could stay. An SNP official denied that he was considering his position.
  formation: null
  day: null

- id: none-kosovo-speaker
  language: en
  style: local
  text: |
    Assembly fails again to elect a speaker
    Pristina, 3 May 2025

    Kosovo's new parliament broke off its opening session once more on Saturday without a speaker. Albulena Haxhiu, the candidate of Albin Kurti's Vetëvendosje, did not get the 61 votes she needs.

    The Democratic Party of Kosovo and the Democratic League said they would not support her. The Alliance for the Future called on Kurti to propose somebody less divisive.

    Vetëvendosje won 48 of 120 seats in February and depends on minority deputies. It now wants a secret ballot, which the opposition refuses. The session is to resume on Monday.

    Until a speaker is in place, the president cannot ask anyone to form a government. A new election may follow if the stalemate goes on, analysts say.
  formation: null
  day: null

- id: none-iraq-provincial-boycott
  language: en
  style: agency
  text: |
    BAGHDAD, Nov 13, 2023 - Iraqi Shi'ite cleric Moqtada al-Sadr told his followers on Monday to boycott next month's provincial elections, saying that a low turnout would deprive the vote of legitimacy.

    The elections on December 18 are the first to provincial councils in ten years. The councils appoint governors and decide on local budgets.

    Sadr's movement pulled out of the national parliament in 2022. His absence is likely to help the parties of the Coordination Framework in Baghdad and the south.

    State of Law, led by former premier Nouri al-Maliki, said it would run in all the provinces it had registered for. In Kirkuk the Patriotic Union of Kurdistan and the Kurdistan Democratic Party are standing on separate lists.

    The election commission said preparations would go ahead as planned.
  formation: null
  day: null

- id: none-ireland-park
  language: en
  style: local
  text: |
    Sinn Féin gets behind Connolly for the Áras
    Saturday 20 September 2025

    Sinn Féin will not run a candidate of its own in October's presidential election and will support the independent TD Catherine Connolly, party leader Mary Lou McDonald said on Saturday.

    Ms Connolly already has the backing of Labour, the Social Democrats and People Before Profit. She faces Heather Humphreys of Fine Gael and Jim Gavin, the former Dublin football manager chosen by Fianna Fáil.

    Ms McDonald had kept the party guessing all summer and had refused to exclude that she would stand herself.

    Voters go to the polls on 24 October to elect a successor to Michael D Higgins, who has served the two terms allowed. Other independents may still enter the race if four county councils nominate them before Wednesday's deadline.
  formation: null
  day: null

- id: none-belgium-nuclear
  language: en
  style: agency
  text: |
    BRUSSELS, May 15, 2025 - Belgium's parliament voted on Thursday to scrap a law of 2003 that would have closed all the country's nuclear power stations.

    The bill of Energy Minister Mathieu Bihet was carried by the five governing parties, among them Prime Minister Bart De Wever's N-VA and the liberal MR. The far-right Vlaams Belang had said it would vote in favour as well.

    The Greens voted against. Groen and Ecolo, who were in government when the phase-out was agreed, said they would challenge the decision in court if safety rules were watered down. The Socialists of the PS abstained.

    Three of seven reactors have been shut since 2022. Talks with the operator Engie about keeping others open for longer could start before the summer, but the company has shown little interest.
  formation: null
  day: null

- id: lebanon-eve-of-first-vote
  language: en
  style: agency
  text: |
    BEIRUT, April 22, 2014 - The parliamentary bloc of Michel Aoun said on Tuesday that its deputies would be in the chamber for Wednesday's session to choose Lebanon's next president.

    The best known of those in the running is Samir Geagea, head of the Lebanese Forces. The Kataeb party said after a meeting of its politburo on Tuesday that its five lawmakers would vote for him.

    Walid Jumblatt's Progressive Socialist Party put forward a candidate of its own the same day, Aley deputy Henri Helou.

    A candidate needs 86 of 128 votes in the first round, and nobody is expected to get there. Some newspapers wrote that Aoun could join the race later if his rivals fail. His aides declined to comment. The term of President Michel Suleiman runs out on May 25.
  formation: lebanon-2014
  day: 2014-04-22

- id: lebanon-ninth-session
  language: en
  style: local
  text: |
    No president at ninth attempt
    Wednesday, 23 July 2014, 13:42

    Parliament could not hold a vote for a new head of state today because too few MPs came. Sixty-five of them were in the hall when the bell rang at noon. The quorum is 86.

    Speaker Nabih Berri waited for half an hour and then called the next session for August 12.

    "We will be here on that day as we have been on all the others," said a lawmaker from the Future bloc, who blamed Hezbollah and its Christian allies for the vacuum in Baabda Palace. Those parties have been asking since the spring for a deal on a name before anybody votes.

    MPs close to Jumblatt hinted that their candidate, Henri Helou, might be withdrawn if a consensus figure emerged. There was no sign of one on Wednesday.
  formation: lebanon-2014
  day: 2014-07-23

- id: lebanon-nasrallah-aoun
  language: en
  style: agency
  text: |
    BEIRUT (Oct. 24, 2016) - Michel Aoun, an 81-year-old former army chief, looked closer than ever to Lebanon's presidency on Monday after Hezbollah threw its full weight behind him.

    In a televised speech on Sunday, Hezbollah leader Hassan Nasrallah said that all members of its bloc would come to parliament on October 31 and vote for Aoun.

    Former prime minister Saad Hariri, who leads the Future Movement, endorsed Aoun last Thursday, to the dismay of some in his own ranks.

    Speaker Nabih Berri's Amal Movement is not on board. Its deputies will attend the session but vote against Aoun, Berri's aide Ali Hassan Khalil said on October 18.

    Walid Jumblatt is thought to be leaning towards Aoun. Sleiman Frangieh, the other contender, could still pull out, one politician who visited him said. The post has been vacant since May 2014, and more than 40 sessions have come to nothing.
  formation: lebanon-2014
  day: 2016-10-24

- id: sweden-ultimatum-expires
  language: en
  style: agency
  text: |
    STOCKHOLM, June 17, 2021 - Sweden's prime minister, Stefan Lofven, could be forced from office next week after the Left Party said on Thursday that it would vote to bring him down over plans to ease rent controls.

    "He no longer has our confidence," party leader Nooshi Dadgostar told reporters.

    The Left is too small to table a motion by itself. The nationalist Sweden Democrats did so within hours and said they would vote for it. The Moderates and the Christian Democrats announced that they would do the same. The four parties have 181 of the 349 seats; 175 are needed.

    The Riksdag will vote on the motion of no confidence on Monday, its administration said.

    The Centre Party, which wants the rent reform, said it was studying the situation. If he loses, Lofven can resign or call a snap election. Political scientists consider the first more likely.
  formation: sweden-2021
  day: 2021-06-17

- id: sweden-centre-lets-lofven-through
  language: en
  style: local
  text: |
    Published: 5 July 2021, 16:25 CEST

    Sweden's Centre Party won't stand in the way of Stefan Löfven's return as prime minister. Party leader Annie Lööf told a press conference on Monday that her 31 MPs would not vote against him.

    Parliament will decide on Wednesday, Speaker Andreas Norlén announced in the afternoon.

    Under Swedish rules a prime minister doesn't need a majority in favour, as long as there are not 175 votes against. By most counts the right-wing parties have 174. That makes Amineh Kakabaveh, an MP without a party, the person to watch. She has yet to say what she will do.

    The Left Party is widely expected to abstain now that the disputed rent reform looks dead, but it had not confirmed this on Monday. Should Löfven lose, the Speaker has more attempts left before an extra election must be held.
  formation: sweden-2021
  day: 2021-07-05

- id: sweden-pension-deal
  language: en
  style: agency
  text: |
    STOCKHOLM, Nov 23, 2021 - Magdalena Andersson cleared the last big hurdle on her way to becoming Sweden's first woman prime minister late on Tuesday, when the Left Party promised not to vote against her.

    The pledge came with an agreement to raise the pensions of some 700,000 of the poorest retirees, Left leader Nooshi Dadgostar said.

    The Centre Party had given the same assurance on November 10.

    Andersson, the finance minister, took over the leadership of the Social Democrats from Stefan Lofven this month. The four parties to the right are expected to vote no, which would leave them one short of the 175 votes needed to stop her.

    It is less certain that she will get her budget through. Centre politicians have grumbled about the Left's influence, and Swedish radio reported that the party might let the opposition's draft pass.
  formation: sweden-2021
  day: 2021-11-23

- id: iraq-speaker-no-quorum
  language: en
  style: agency
  text: |
    BAGHDAD, Sept 4, 2018 - Iraqi lawmakers put off the election of a parliament speaker on Tuesday because there were not enough of them in the building.

    Only 121 members of the 329-seat house came, a parliamentary source said. Mohammed Ali Zeini, who chairs the sittings as its oldest member, set September 15 as the new date for the vote.

    Two camps claim to be the largest bloc, which would give them the right to name the prime minister. One is led by cleric Moqtada al-Sadr and incumbent Haider al-Abadi, the other by militia leader Hadi al-Amiri and former premier Nuri al-Maliki. The Federal Supreme Court has been asked to rule on the matter.

    The Kurdish parties have not joined either side. A member of one delegation said that they might do so this week, but others dismissed that as speculation.
  formation: iraq-2018
  day: 2018-09-04

- id: iraq-kdp-rejects-salih
  language: en
  style: local
  text: |
    ERBIL, Kurdistan Region - 22/09/2018

    The Kurdistan Democratic Party (KDP) will not vote for Barham Salih as president of Iraq, the party said on Saturday.

    Salih was named on Wednesday by the Patriotic Union of Kurdistan (PUK) as its candidate for the post, days after he had found his way back to the party. Twenty-six of the 42 members of the PUK leadership present were in favour.

    Since 2005 Iraq's presidents have all come from the PUK. The KDP, with 25 seats the largest Kurdish party in Baghdad, says that this was never a law.

    It is considering a candidate of its own. Several names are making the rounds, among them that of Fuad Hussein, chief of staff at the Kurdistan Region's presidency, but a KDP official denied that anything had been decided. Parliament must elect the president by early October.
  formation: iraq-2018
  day: 2018-09-22

- id: iraq-kdp-backs-abdul-mahdi
  language: en
  style: note
  text: |
    Iraq: cabinet tracker
    Sunday 21 October 2018

    The Kurdistan Democratic Party said today that it would vote for Prime Minister-designate Adel Abdul Mahdi's government and take part in it. A week ago a member of the party had still made this sound like an open question.

    Muqtada al-Sadr's Sairoon, the largest list with 54 seats, won't have ministers. Sadr announced on 3 October that no one from his list would enter the cabinet, while leaving his deputies free to judge it on its merits.

    Abdul Mahdi has until early November to present his team. We hear that he may do so in the coming days with an incomplete list. Interior and Defence are said to be the hardest to fill; Falih al-Fayyadh's name keeps coming up for the former, though Sadr's people are reportedly against it.
  formation: iraq-2018
  day: 2018-10-21

- id: spain-rivera-casado-palace
  language: en
  style: agency
  text: |
    MADRID, June 6, 2019 - Spain's two main centre-right parties told King Felipe on Thursday that they would not help Socialist leader Pedro Sanchez to a second term.

    Albert Rivera said after his audience that Ciudadanos would vote against Sanchez and would not abstain either. Pablo Casado of the People's Party left the palace with much the same message: his 66 lawmakers would vote no.

    The Socialists won April's election with 123 of 350 seats, well short of a majority. They are expected to seek the votes of the left-wing Unidas Podemos and of regional parties.

    A lawmaker for Navarra Suma, which has two seats, suggested that it could abstain if the Socialists gave way in the region's own government talks. The Socialists have shown no interest. The King was due to make his decision known later in the day.
  formation: spain-2019
  day: 2019-06-06

- id: spain-date-in-july
  language: en
  style: local
  text: |
    Sánchez gets his date
    2 July 2019 - 14:05

    Congress will vote on Pedro Sánchez on 23 July. The speaker, Meritxell Batet, announced the date on Tuesday after a phone call with the acting prime minister.

    He has one vote more than he had yesterday. The Regionalist Party of Cantabria, whose leader Miguel Ángel Revilla had been holding out for better trains, said on Tuesday that its only deputy would vote for him.

    That makes 124, when 176 are needed. The 42 of Unidas Podemos would help a great deal, but the Socialists ruled out once more on Tuesday that they would form a coalition with Pablo Iglesias's party. What they have in mind is "cooperation", with no ministers from Podemos.

    Some in Podemos believe that the Socialists will blink before the end of the month. If nobody does, Spaniards might have to go to the polls again in November.
  formation: spain-2019
  day: 2019-07-02

- id: spain-sums-add-up
  language: en
  style: agency
  text: |
    MADRID, 3 January 2020 - Spain's acting prime minister, Pedro Sanchez, appeared on Friday to have just enough support to stay in office, after several small parties made up their minds.

    Members of the Basque separatist party EH Bildu approved an abstention by its five lawmakers. The Canarian Coalition said that it would abstain too. The Galician Nationalist Bloc signed an agreement with the Socialists under which its one deputy will vote for Sanchez.

    The decisive step had come on Thursday, when Catalonia's ERC, with 13 seats, decided to abstain in return for talks on the region's future.

    The far-left Catalan CUP said on Friday its two deputies would vote against him.

    Sanchez needs only more yes than no votes in the second ballot next Tuesday. Opponents hope that one or two Socialists could rebel. The party called that wishful thinking.
  formation: spain-2019
  day: 2020-01-03

- id: bulgaria-cordon-grows
  language: en
  style: local
  text: |
    Two more parties join cordon around Peevski
    Sofia, November 12, 2024 (Tuesday)

    The Alliance for Rights and Freedoms, the party of Ahmed Dogan's followers, will not be part of any majority that depends on the votes of Delyan Peevski's MRF - New Beginning, it declared on Tuesday.

    There Is Such a People (TISP) made the same commitment a few hours later.

    The idea comes from We Continue the Change - Democratic Bulgaria. On November 2 it ruled out any majority resting on Peevski, who is under US and British sanctions, and sent the other groups a declaration to sign.

    GERB, the largest group with 69 of 240 seats, has not signed. Its leader Boyko Borissov called the paper "theatre" but did not exclude that his party might put something similar in writing. Peevski denies all the accusations against him.

    Parliament still has no Speaker.
  formation: bulgaria-2024
  day: 2024-11-12

- id: bulgaria-fourth-attempt
  language: en
  style: agency
  text: |
    SOFIA, Nov 20, 2024 - Bulgaria's parliament failed on Wednesday for the fourth time in ten days to elect a speaker, and adjourned the matter until Friday.

    Neither Raya Nazaryan of the centre-right GERB nor Silvi Kirilov of There Is Such a People won the votes of half of those present in the run-off.

    GERB leader Boyko Borissov said that his lawmakers would go on voting for Nazaryan and for nobody else.

    The reformist PP-DB took its own contender out of the race in the morning and announced that it would support Kirilov, at 75 the oldest member of the house. Not all of its deputies followed.

    Without a speaker the president cannot hand out a mandate to form a government. Analysts say that an eighth election in four years may be coming. The Socialists could tip the balance in a later round, according to some in the chamber.
  formation: bulgaria-2024
  day: 2024-11-20

- id: bulgaria-dogan-party-turns
  language: en
  style: local
  text: |
    16 April 2025, 17:30 | Politics

    The Alliance for Rights and Freedoms will vote to topple the government it helped into office three months ago. Its group in the National Assembly said on Wednesday that it would support the motion of no confidence in Prime Minister Rossen Jeliazkov.

    The vote takes place on Thursday at 9 a.m., the Speaker told deputies at the end of Wednesday's debate.

    The cabinet is nevertheless likely to survive. Delyan Peevski's MRF - New Beginning, which is not part of the coalition, promised on 2 April not to vote against Jeliazkov, and nothing suggests that it has changed its mind.

    The motion, which deals with corruption, was moved by the MECH party. One of the Alliance's deputies is rumoured to be moving over to Peevski. He called the story "nonsense".
  formation: bulgaria-2024
  day: 2025-04-16

- id: israel-liberman-not-with-netanyahu
  language: en
  style: local
  text: |
    Liberman: Not as long as Netanyahu is there
    Friday, November 4, 2022

    Avigdor Liberman's Yisrael Beytenu will not support Benjamin Netanyahu as prime minister, the outgoing finance minister said on Friday, three days after the election.

    Liberman said that a go-between had sounded him out on behalf of Likud. Likud denied it. "Nobody called him and nobody will," a spokesman said.

    With 64 of the 120 seats for Netanyahu and his religious partners, the six of Yisrael Beytenu are not needed. Some in Likud are nonetheless thought to want a broader government, so as not to depend on Itamar Ben-Gvir. Benny Gantz's name is mentioned most often. People close to Gantz said that he had received no offer.

    The final results are to be handed to President Isaac Herzog next Wednesday. After that he will start consultations with the parties.
  formation: israel-2022
  day: 2022-11-04

- id: israel-consultations-lapid
  language: en
  style: agency
  text: |
    JERUSALEM, Nov 10, 2022 - Two of Benjamin Netanyahu's religious allies told Israel's president on Thursday that they wanted him as prime minister, bringing the veteran leader within reach of a sixth term.

    United Torah Judaism and Religious Zionism said in their talks with Isaac Herzog that they supported Netanyahu for the job. Together they hold 21 seats in the 120-member Knesset.

    Prime Minister Yair Lapid said his Yesh Atid party was going into opposition and would fight the new government in parliament, in the courts and on the streets.

    Herzog is expected to give Netanyahu the task on Sunday. He would then have 28 days, which can be extended by up to two weeks.

    The distribution of ministries may take time. Bezalel Smotrich is reported to want Defence, a demand that Likud has not commented on.
  formation: israel-2022
  day: 2022-11-10

- id: israel-eve-of-swearing-in
  language: en
  style: agency
  text: |
    JERUSALEM, December 28, 2022 - Israel's parliament was called on Wednesday to vote on Benjamin Netanyahu's new government the next day, after his Likud party had signed the last of its coalition agreements.

    Likud also named Amir Ohana, a former justice minister, as its candidate for speaker of the Knesset on Wednesday. He would be the first openly gay man in the post. The present speaker, Yariv Levin, is to become a minister.

    Netanyahu's partners are two ultra-Orthodox parties and the far right. Together they have 64 of 120 seats.

    Some rabbis close to the coalition criticised the choice of Ohana, and Israeli media said that a few ultra-Orthodox members might leave the hall when he speaks. Protests were planned outside the building. The outgoing prime minister, Yair Lapid, has not said if he will attend the handover.
  formation: israel-2022
  day: 2022-12-28

- id: germany-schaeuble-for-speaker
  language: en
  style: agency
  text: |
    BERLIN, 27 September 2017 - Germany's long-serving finance minister, Wolfgang Schaeuble, is to move to the head of the Bundestag. The CDU and its Bavarian sister party CSU nominated the 75-year-old as speaker of parliament on Wednesday.

    The Social Democrats said they would vote for him. So did the Free Democrats, who return to the Bundestag after four years.

    The move leaves the finance ministry free for another party, which could make it easier for Chancellor Angela Merkel to form a government with the Free Democrats and the Greens. FDP politicians are believed to have an eye on the post, though the party's leader, Christian Lindner, said that it was too early to talk about jobs.

    The new house must meet by October 24. Whether the far-right AfD, now the third-largest group, will get a deputy speaker is an open question.
  formation: germany-2017
  day: 2017-09-27

- id: germany-jamaica-collapses-2
  language: en
  style: local
  text: |
    Jamaica is off. What now?
    Date 20.11.2017

    Germany woke up on Monday without the prospect of a government. Shortly before midnight on Sunday the Free Democrats had walked out of four weeks of talks with Angela Merkel's conservatives and the Greens. His party would go into opposition, FDP leader Christian Lindner said, since it was better not to govern than to do it badly.

    That leaves few options. The Social Democrats chose opposition on election night, 24 September, and their leaders showed no appetite for another grand coalition on Monday. Merkel could try to govern with a minority, something the country has never had for long. She told a broadcaster that she was "very sceptical".

    President Frank-Walter Steinmeier urged all parties to think again. A new election is possible, but only he can open the way to it.
  formation: germany-2017
  day: 2017-11-20

- id: germany-spd-members-say-yes-2
  language: en
  style: agency
  text: |
    BERLIN, March 4, 2018 - Germany's Social Democrats will join a government with Angela Merkel's conservatives and vote for her as chancellor, the party said on Sunday after a ballot among its 460,000 members.

    Two thirds of those who took part were in favour, acting leader Olaf Scholz announced at party headquarters in Berlin.

    The Bundestag will hold the election of the chancellor on March 14, it was announced on Sunday. Merkel needs 355 votes. The three coalition parties have 399.

    The result ends more than five months of uncertainty. The party's youth wing, which had campaigned for a no, said it would keep a close eye on the coalition.

    Scholz is tipped to become finance minister. The party intends to present its ministers in the coming week. Sigmar Gabriel, the popular foreign minister, may have to go.
  formation: germany-2017
  day: 2018-03-04

- id: netherlands-speaker-and-segers
  language: en
  style: local
  text: |
    Tuesday, 6 April 2021 - 19:40

    The lower house of the Dutch parliament will elect its new Speaker on Wednesday, MPs were told on Tuesday evening. Khadija Arib of Labour, who has been in the chair since 2016, faces competition from Vera Bergkamp (D66) and Martin Bosma (PVV).

    The election comes at a tense moment. Prime Minister Mark Rutte survived a motion of no confidence last week, by a few votes, over what he had said about the critical MP Pieter Omtzigt.

    His position has become harder since then. ChristenUnie leader Gert-Jan Segers said on Saturday that his party would not take part in a new government led by Rutte.

    Others may follow. Sigrid Kaag of D66 has avoided saying whether she could work with Rutte again. In his own VVD nobody wants to speak openly of a successor.
  formation: netherlands-2021
  day: 2021-04-06

- id: netherlands-ouwehand-rutte
  language: en
  style: agency
  text: |
    THE HAGUE, May 18, 2021 - The Dutch Party for the Animals said on Tuesday that it would under no circumstances support a fourth government of Mark Rutte.

    Party leader Esther Ouwehand spoke after meeting Mariette Hamer, who has been asked by parliament to find out which parties could work together two months after the election.

    Rutte's conservative VVD is the largest party with 34 of 150 seats. It will join a government only if he is prime minister, Rutte said last Friday.

    The leader of the small Christian Union, Gert-Jan Segers, gave no clear answer on Tuesday when asked if he still objected to Rutte. He said that he regretted having made the issue so personal and that a role for his party was not obvious.

    Hamer is due to report in early June. A coalition before the summer is considered unlikely.
  formation: netherlands-2021
  day: 2021-05-18

- id: netherlands-left-sticks-together
  language: en
  style: local
  text: |
    Left to Remkes: both of us or neither
    By our political desk, 9 September 2021

    Labour (PvdA) and GroenLinks will only help a government in which both of them sit. Their leaders, Lilianne Ploumen and Jesse Klaver, each told Johan Remkes so on Thursday.

    Remkes has been looking since Tuesday into the chances of a minority cabinet, the last idea left on the table after almost six months. It could consist of VVD, D66 and CDA, which have 72 seats between them, or of only two of these.

    Such a cabinet would need friends in the chamber. Klaver and Ploumen made clear on Thursday that they would not be among them.

    The right-wing JA21 might be more willing, but D66 is said to have little enthusiasm for that. In The Hague the word "elections" could be heard more often this week. Remkes himself would not use it.
  formation: netherlands-2021
  day: 2021-09-09

- id: greece-tasoulas-named
  language: en
  style: agency
  text: |
    ATHENS, Jan 15, 2025 - Greece's governing New Democracy party nominated parliament speaker Constantine Tassoulas for president on Wednesday, passing over the incumbent, Katerina Sakellaropoulou.

    The first ballot will be held on January 25, Tassoulas himself told lawmakers from the chair.

    The choice of a party man did not go down well with the opposition. The socialist PASOK, the second-largest group, said within hours that it would not vote for him. Left-wing SYRIZA said the same. The Communist Party announced that it would not vote for anybody, whoever the candidates are.

    A president needs 200 of 300 votes in the first two rounds, 180 in the third and 151 in the fourth. New Democracy has 156 seats.

    PASOK may present a candidate of its own. Former minister Evangelos Venizelos has been mentioned in the press, but he is not known to have been asked.
  formation: greece-2025
  day: 2025-01-15

- id: greece-four-names
  language: en
  style: local
  text: |
    Newsroom | 24.01.2025 • 20:12

    Four people will be on the ballot when Parliament begins the election of the next president of the Republic on Saturday.

    Three opposition parties handed in their nominations on Friday. SYRIZA nominated the economist and former minister Louka Katseli. PASOK went for Tasos Giannitsis, who once tried to reform the pension system and paid a high political price for it. The ultra-Orthodox Niki chose Konstantinos Kyriakou.

    New Left said on Friday that its 11 deputies would vote for Katseli.

    None of the three stands a chance against Konstantinos Tasoulas, New Democracy's man, though it will probably take until the fourth round in February for him to win. Former prime minister Antonis Samaras, expelled from the ruling party in November, is expected to support him. Greek Solution has kept its cards to its chest.
  formation: greece-2025
  day: 2025-01-24

- id: greece-second-round
  language: en
  style: agency
  text: |
    ATHENS, January 31, 2025 - Greek lawmakers failed to elect a president on Friday at the second attempt. A third round was set for February 6.

    Constantine Tassoulas, the candidate of the ruling conservatives, again received 160 votes, 40 fewer than he needed. Louka Katseli came second with 40, followed by Tasos Giannitsis with 34 and Konstantinos Kyriakou with 14. Fifty-two deputies answered "present", which amounts to an abstention.

    The bar falls to 180 votes next week. That is still out of Tassoulas's reach unless one of the other parties changes course, and none has given any sign of it.

    A simple majority of 151 would be enough in a fourth round, which would probably take place around the middle of the month. The term of President Katerina Sakellaropoulou ends in March. Thousands demonstrated over the Tempe rail disaster last weekend.
  formation: greece-2025
  day: 2025-01-31

- id: hungary-novak-and-rona
  language: en
  style: agency
  text: |
    BUDAPEST, March 9, 2022 - Hungary's governing Fidesz party and its Christian Democratic ally formally nominated Katalin Novak for president on Wednesday, a day before the vote in parliament. All of their lawmakers will vote for her, the head of the Fidesz group said.

    Novak, 44, was minister for families until the end of last year. She would be the first woman in the office.

    Five opposition parties, from the right-wing Jobbik to the Socialists, the Democratic Coalition, LMP and Parbeszed, nominated the economist Peter Rona on Wednesday.

    Fidesz and its ally have 133 of 199 seats, exactly the two thirds required in the first round. If someone fell ill, a second round with a lower threshold could become necessary.

    The outcome will have no effect on the general election on April 3, for which polls see Prime Minister Viktor Orban slightly ahead.
  formation: hungary-2022
  day: 2022-03-09

- id: hungary-vote-on-monday
  language: en
  style: local
  text: |
    2022. 05. 12. Thursday

    Parliament will elect the prime minister on Monday, according to the agenda that the Speaker's office sent out on Thursday.

    There is little suspense. Viktor Orbán's Fidesz and the Christian Democrats won 135 of the 199 seats on 3 April, and a simple majority will do. It will be Orbán's fifth term.

    Who will sit in his cabinet is less clear. Government-friendly papers have it that the health system could be moved to the interior ministry and that at least two ministers may leave. Orbán's press chief asked reporters to be patient until next week.

    The opposition parties are still busy with their defeat. Some of their MPs are thinking about staying out of the chamber during the oath, an adviser to one group told us. No group has taken a decision on that.
  formation: hungary-2022
  day: 2022-05-12

- id: hungary-jobbik-no
  language: en
  style: agency
  text: |
    BUDAPEST, Sunday, May 15, 2022 - Hungary's right-wing opposition party Jobbik said on Sunday that its ten deputies would vote against Viktor Orban in the election of the prime minister.

    "We were sent here to say no to him," party leader Peter Jakab said.

    Orban's re-election on Monday is a formality, since his Fidesz party and its ally hold more than two thirds of the seats.

    Jobbik had joined forces with five other parties for the April election, which ended in a heavy defeat. The alliance has since fallen apart. The largest of its members, the Democratic Coalition, might not take part in the ballot at all, the news site of a Budapest weekly reported, without naming its source. The party did not reply to a request for comment.

    Hungary holds up an EU embargo on Russian oil.
  formation: hungary-2022
  day: 2022-05-15

- id: none-kosovo-speaker-2
  language: en
  style: agency
  text: |
    PRISTINA, April 19, 2025 - Kosovo's new parliament failed on Saturday to elect a speaker, leaving the country without a working legislature more than two months after the general election.

    Albulena Haxhiu, the candidate of Prime Minister Albin Kurti's Vetevendosje party, fell four votes short of the 61 that she needed in the 120-seat assembly.

    The Democratic Party of Kosovo and the Democratic League said that they would not vote for her in another round either. They want somebody less close to Kurti.

    The session is to be continued on Monday. Vetevendosje won the February election with 48 seats but has found no partner. Kurti has ruled out a coalition with any of the three big opposition parties. If no speaker is found, the president could call another election, some lawyers say.
  formation: null
  day: null

- id: none-catalonia-aragones
  language: en
  style: local
  text: |
    Aragonès fails again
    Barcelona, Tuesday, 30 March 2021

    Pere Aragonès has lost the second vote on his bid to become president of Catalonia. Only his own party, ERC, and the far-left CUP voted for him in the Parliament on Tuesday, 42 deputies in all. Junts per Catalunya abstained, as it had said it would.

    ERC and Junts have governed the region together since 2016 and together with the CUP have a majority of 74 of the 135 seats. Junts wants more time to talk about the role of Carles Puigdemont's council in Belgium.

    The Socialists, who came first in February's election, voted against. Their leader Salvador Illa said that he was ready to stand himself, but the speaker, Laura Borràs, has not given him the chance.

    There will be a new election if no president is elected by 26 May.
  formation: null
  day: null

- id: none-thuringia-voigt
  language: en
  style: agency
  text: |
    ERFURT, Germany, Dec. 12, 2024 - The parliament of the eastern German state of Thuringia elected Christian Democrat Mario Voigt as its premier on Thursday.

    Voigt received 51 of 88 votes in the first round. His coalition with the Social Democrats and the new party of Sahra Wagenknecht, BSW, has only 44 seats and needed help from outside.

    The Left Party had said on Wednesday that it would not stand in his way. The far-right AfD, the strongest group after September's election, had announced that it would vote against him. All other parties refuse to work with it.

    Four years ago the state made headlines when a liberal was elected premier with the votes of the AfD and had to resign within days. Voigt's partners had feared that something similar could happen again.
  formation: null
  day: null

- id: none-iraq-budget
  language: en
  style: agency
  text: |
    BAGHDAD, June 12, 2023 - Iraq's parliament approved a record budget of 198.9 trillion dinars ($153 billion) on Monday after a sitting that lasted into the early morning.

    The vote had been delayed several times by a quarrel over the oil revenue of the Kurdistan Region. The Kurdistan Democratic Party objected to changes in two articles, which it said broke an agreement with Prime Minister Mohammed Shia al-Sudani. The rival Patriotic Union of Kurdistan voted in favour.

    Under the law the region must hand over 400,000 barrels a day to the state oil company. In return it gets 12.6 percent of the budget.

    The government plans to hire more than half a million people. The International Monetary Fund has warned that spending at this level may not be sustainable if the price of oil falls.
  formation: null
  day: null

- id: none-new-zealand-coalition
  language: en
  style: local
  text: |
    Three-way deal signed at Parliament
    24 November 2023, 11:20 am

    National, ACT and New Zealand First signed their coalition agreements in Wellington on Friday, six weeks after the election.

    National's leader, Christopher Luxon, will be prime minister. Winston Peters of NZ First and ACT's David Seymour will share the job of deputy, with Peters going first. The three parties have 67 of the 122 seats in the House.

    Luxon said that the ministers would be sworn in on Monday. Parliament is expected to sit for the first time in early December.

    Labour's Chris Hipkins said that his party would hold the government to account from the opposition benches. The Greens called the agreement a step backwards for the climate. Peters, asked if the arrangement would last for three years, replied that journalists had been wrong about him before.
  formation: null
  day: null
