# Short news reports, written and labelled by a language model, to measure a reader by. Never tune a reader on these.
# What they report is on record in the formation named; colour around it is made up, so nothing here is a source.
# `day` is the day on which a report was written.
# A report without a formation is about none of the library.
- id: kathmandu-two-parties-sit-out
  language: en
  style: agency
  text: |
    KATHMANDU, Sept 18 (Saturday) - Nepal's search for a prime minister took another turn after the Maoists and the UML, the largest and third largest parties in the Constituent Assembly, agreed to take no further part in the voting.

    The two signed a three-point paper on Friday evening. Under it, Maoist chairman Pushpa Kamal Dahal, better known as Prachanda, gives up his bid, and the members of both parties stay out of the remaining rounds.

    That leaves Ram Chandra Poudel of the Nepali Congress as the only name on the ballot. He has lost seven times since July.

    The eighth round is due on 26 September, a date the Speaker announced on 7 September when the seventh had come to nothing. Party officials said a consensus government could follow if Poudel stepped aside too, but there was no sign of that on Saturday.
  formation: nepal-2010
  day: 2010-09-18

- id: wien-praesidium-vorabend
  language: de
  style: local
  text: |
    Wien, 23. Oktober 2024. Einen Tag vor der ersten Sitzung des neuen Nationalrats ist klar, wer sich um den Vorsitz bewirbt. Der FPÖ-Klub nominierte am Mittwoch den früheren Volksanwalt Walter Rosenkranz. Es wäre das erste Mal, dass ein Freiheitlicher an der Spitze des Hohen Hauses steht.

    Die Grünen wollen das verhindern. Sie schlagen die Sozialdemokratin Doris Bures vor und werden ihr nach eigenen Angaben auch ihre Stimmen geben. Einen Burschenschafter könne man nicht in das zweithöchste Amt im Staat wählen, heißt es dort.

    In der ÖVP gilt Rosenkranz als wählbar. Die SPÖ verweist auf die Usance, dass die stärkste Fraktion den Präsidenten stellt. Abgestimmt wird geheim, Überraschungen sind also möglich. Über eine künftige Koalition sagt das Ergebnis wenig aus: Den Auftrag zur Regierungsbildung hat seit Dienstag Karl Nehammer.
  formation: austria-2024
  day: 2024-10-23

- id: austria-mandate-to-runner-up
  language: en
  style: note
  text: |
    Austria: coalition outlook, 22 October 2024

    What happened: President Van der Bellen today asked Chancellor Karl Nehammer, whose ÖVP came second in September, to form a government. Herbert Kickl's FPÖ, the winner, was passed over.

    Why: the FPÖ has no partner. The ÖVP said after its meeting with the FPÖ on 15 October that it would not make Kickl chancellor. The Social Democrats ruled out any cooperation with the Freedom Party last Friday. NEOS and the Greens both restated today that they would not govern with it either.

    What next: ÖVP and SPÖ together hold 92 of 183 seats, a majority of one. We think a third party will be sought, most likely NEOS, though none of the three has committed to anything. Talks could run into the new year. A return of the FPÖ to the table under another leader cannot be excluded.
  formation: austria-2024
  day: 2024-10-22

- id: vansterpartiet-gul-knapp
  language: sv
  style: agency
  text: |
    STOCKHOLM 16 januari. Vänsterpartiet lägger ner sina röster när riksdagen på fredag prövar Stefan Löfven som statsminister. Det meddelade partiledaren Jonas Sjöstedt på onsdagen.

    Därmed ser vägen ut att vara öppen för en regering av Socialdemokraterna och Miljöpartiet, mer än fyra månader efter valet.

    Beskedet kom med en varning. Om regeringen går vidare med marknadshyror eller försämrad arbetsrätt är V berett att väcka misstroende, sade Sjöstedt.

    Partiet har varit starkt kritiskt till den klausul i uppgörelsen mellan S, MP, C och L som ska hålla V utan inflytande. Så sent som i måndags sade Sjöstedt att det inte gick att släppa fram Löfven i det läget. Samma dag flyttade talman Andreas Norlén fram omröstningen från onsdagen till fredagen den 18 januari för att ge partierna mer tid.
  formation: sweden-2018
  day: 2019-01-16

- id: riksdag-eve-of-vote-ticker
  language: en
  style: ticker
  text: |
    SWEDEN LIVE - Tuesday 13 November 2018

    18.40 That's it for tonight. The chamber votes on Ulf Kristersson tomorrow. We'll be back before the bell.

    17.55 Do the sums: M, KD and SD have 154 seats between them. 175 noes sink him.

    17.20 Could somebody in the Centre group break ranks? There's chatter in the corridors, nothing more. Nobody we have asked will put a name to it.

    16.30 Confirmed: the Sweden Democrats will press the yes button for Kristersson. Jimmie Åkesson's party gets no seat in the cabinet and no deal in return.

    15.10 For those just joining: the Centre Party and the Liberals, his own Alliance friends, said last Wednesday that they would vote no, because his government would live on SD votes.
  formation: sweden-2018
  day: 2018-11-13

- id: beirut-nasrallah-jalsat-31
  language: ar
  style: agency
  text: |
    بيروت، الأحد 23 تشرين الأول 2016 - أعلن الأمين العام لحزب الله حسن نصر الله أن نواب كتلة الوفاء للمقاومة سيحضرون جميعاً جلسة انتخاب رئيس الجمهورية المقررة في 31 من الشهر الحالي، وسيصوتون للعماد ميشال عون.

    ويأتي هذا الموقف بعد ثلاثة أيام على إعلان الرئيس سعد الحريري تأييد كتلة المستقبل لعون، وهو قرار اعترض عليه عدد من نواب الكتلة نفسها.

    في المقابل، كان رئيس مجلس النواب نبيه بري قد أكد يوم الثلاثاء أن كتلته ستشارك في الجلسة لكنها ستقترع ضد عون.

    ولم يحسم النائب وليد جنبلاط موقفه بعد، وتتحدث أوساط سياسية عن احتمال أن يسير بالتسوية في الأيام المقبلة. ولبنان بلا رئيس منذ أيار 2014.
  formation: lebanon-2014
  day: 2016-10-23

- id: beirut-sitting-thirty-two
  language: en
  style: local
  text: |
    BEIRUT: Same scene, new date. Parliament again failed to elect a president Wednesday when just 39 lawmakers turned up in the chamber, fewer than half of the 86 needed to open the vote.

    Speaker Nabih Berri put the election off to Dec. 16. It was the 32nd sitting held for the purpose since April last year, and the palace in Baabda has stood empty for 18 months.

    The talk in the lobby was all of Marada leader Sleiman Frangieh. Former Prime Minister Saad Hariri is said to be ready to back him under a wider settlement, but he has not announced anything, and lawmakers from his bloc declined to be drawn. "Ask me in two weeks," one of them said.

    Christian parties in both camps are reported to have misgivings about the idea.
  formation: lebanon-2014
  day: 2015-12-02

- id: fpm-october-thirteenth
  language: en
  style: agency
  text: |
    BEIRUT, Oct 12 - Lebanon's Free Patriotic Movement said on Wednesday its lawmakers would not go to Thursday's parliamentary session to elect a president, objecting to the date.

    Oct. 13 is the anniversary of the 1990 Syrian offensive that drove Michel Aoun, the movement's founder and now the outgoing head of state, from the presidential palace.

    Speaker Nabih Berri convened the session last Thursday. A first attempt in September ended without a winner, and most deputies expect no better this time. Two-thirds of the 128 members have to be in the room.

    Aoun's term ends on Oct. 31. Politicians have warned of a vacancy at the top of the state while the country has only a caretaker government. Hezbollah, the FPM's ally, had not said by Wednesday evening whether it would attend.
  formation: lebanon-2022
  day: 2022-10-12

- id: najaf-visitor-from-tehran
  language: en
  style: agency
  text: |
    BAGHDAD, Feb 9, 2022 - The commander of Iran's Quds Force, Esmail Qaani, met the Shia cleric Muqtada al-Sadr in Najaf on Tuesday, the cleric's office said, as rival Shia camps remained at odds over who should govern Iraq.

    The office gave few details. Two politicians familiar with the visit said Qaani had urged Sadr to make room for the Coordination Framework, the alliance of parties close to Tehran. Sadr later posted his familiar line that the next government would be neither eastern nor western.

    The meeting came a day after parliament was unable to choose a head of state. Only 58 of the 329 members came to Monday's sitting, far too few for a vote, and no new date has been given.

    Nominations for the presidency reopened on Wednesday for three days.
  formation: iraq-2021
  day: 2022-02-09

- id: baghdad-saturday-ticker
  language: en
  style: ticker
  text: |
    IRAQ PRESIDENCY VOTE: AS IT HAPPENED
    Saturday, 26 March 2022

    16:10 - New date: parliament will try again on Wednesday, 30 March.

    15:45 - It's over. 202 members in the hall, 220 needed. No vote today.

    14:20 - Still waiting. A Sadrist MP tells us "we have the number". We count fewer.

    12:05 - Imtidad and New Generation say they are going in, now that the Sadrists and Siyada have signed their list of conditions.

    11:00 - Where things stand: the Sadrists, Siyada and the KDP jointly put up Reber Ahmed for president on Wednesday. The Coordination Framework announced yesterday that it would boycott the session, and so did the PUK.

    10:30 - Good morning from the Green Zone. Roads around parliament are closed.
  formation: iraq-2021
  day: 2022-03-26

- id: puk-undecided-note
  language: en
  style: note
  text: |
    Iraq weekly: will the PUK show up?

    With six days to go before Saturday's vote on a president, the Patriotic Union of Kurdistan is the party to watch. One of its leaders said on Sunday that no decision had been taken, adding that staying away was "the nearest" option. Local media have already reported a boycott; the party has not announced one.

    Sadr's camp claims more than 180 seats with its Sunni and Kurdish partners. Even if that is right, it is some 40 short of the two-thirds that the court now requires in the hall. The independents may fill part of the gap. We doubt they can fill all of it.

    Our base case is another failed session. A last-minute bargain between the two big Kurdish parties is possible, but neither side is talking as if it were close.
  formation: iraq-2021
  day: 2022-03-20

- id: iraqiya-shuts-door
  language: en
  style: agency
  text: |
    BAGHDAD, Sept. 25 (Saturday) -- The bloc that won the most seats in Iraq's March election will not join any government led by Nouri al-Maliki, it said late Friday, hardening a deadlock that is now in its seventh month.

    Ayad Allawi's Iraqiya, with 91 seats, also said it did not recognise the National Alliance, the union of Shiite lists that claims the right to name the next prime minister.

    The Alliance itself has yet to settle on a candidate. Maliki, whose State of Law list came in two seats behind Allawi's, is up against Vice President Adel Abdul-Mahdi. A decision was expected within days, officials said, but similar forecasts have been wrong before.

    Parliament has met once since the vote, for less than 20 minutes in June.
  formation: iraq-2010
  day: 2010-09-25

- id: ferraz-comite-federal
  language: es
  style: local
  text: |
    Madrid, 24 de octubre de 2016. El PSOE dejará gobernar a Mariano Rajoy. El comité federal decidió ayer, por 139 votos contra 96, que los diputados socialistas se abstengan en la segunda votación de investidura, lo que pone fin a diez meses de bloqueo.

    La gestora que dirige el partido desde la caída de Pedro Sánchez insiste en que abstenerse no es apoyar y en que no habrá pacto de legislatura con el PP. El acuerdo obliga a todo el grupo, pero el malestar es evidente. Los socialistas catalanes podrían mantener el no, y varios diputados de otras federaciones se lo están pensando.

    El Rey recibe hoy y mañana a los partidos. Si propone de nuevo a Rajoy, como se da por hecho, el pleno se celebraría esta misma semana. El plazo para evitar otras elecciones vence el día 31.
  formation: spain-2016
  day: 2016-10-24

- id: madrid-date-for-investiture
  language: en
  style: note
  text: |
    SPAIN / POLITICS / 18 August 2016

    We finally have a date. The speaker of Congress, Ana Pastor, announced this afternoon that deputies will vote on Mariano Rajoy's investiture on Wednesday 31 August, after a debate opening the day before.

    The arithmetic has not improved much. The PP has 137 seats out of 350. Negotiations with Ciudadanos (32) are about to start in earnest, and a yes from Albert Rivera's party looks more likely than it did in July, but it is not in the bag. Together they would still be short.

    The key is held by the Socialists, and they are not turning it. Pedro Sánchez repeated yesterday that the PSOE will vote against Rajoy.

    Our view: a first defeat is the central scenario. Basque and Galician elections in September may loosen things up afterwards. The risk of a third general election is around one in three.
  formation: spain-2016
  day: 2016-08-18

- id: berlin-morning-after
  language: en
  style: agency
  text: |
    BERLIN, Sept 25, 2017 - Chancellor Angela Merkel faced the prospect of long and awkward coalition talks on Monday after her conservatives won Germany's election with their weakest score in decades.

    Her partner of the past four years is gone. Martin Schulz, leader of the Social Democrats, told supporters on Sunday night that the SPD would go into opposition after its worst result since the war. Asked on Monday if he might serve as a minister under Merkel, he said no.

    That leaves a three-way alliance with the Free Democrats and the Greens, a combination never tried at federal level. Leaders of both parties said they were open to talking but promised nothing, and the Bavarian CSU is expected to drive a hard bargain on migration.

    The far-right AfD enters the Bundestag for the first time, with 94 seats.
  formation: germany-2017
  day: 2017-09-25

- id: fine-gael-six-hours
  language: en
  style: local
  text: |
    Fine Gael is getting ready for the opposition benches. That was the message after the party's TDs and senators spent six hours behind closed doors on Monday.

    Leo Varadkar's party lost seats in the election ten days ago and came home with 35. It is up to Sinn Féin and Fianna Fáil to put a government together, members said on the way out.

    But is the door fully shut? Deputy leader Simon Coveney said this morning that Monday's decision did not tie the party's hands for ever.

    Fianna Fáil has its own problem. Its parliamentary party agreed last Thursday that it will not go into government with Sinn Féin, though Micheál Martin may talk to everybody else.

    The new Dáil sits for the first time this Thursday. No candidate for Taoiseach is expected to come close to a majority.
  formation: ireland-2020
  day: 2020-02-18

- id: liberman-neither-side
  language: en
  style: agency
  text: |
    JERUSALEM (Nov. 20, 2019) - Israel edged closer to a third election in a year on Wednesday after kingmaker Avigdor Liberman refused to help either of the two main candidates to a narrow majority.

    The Yisrael Beytenu leader told reporters his eight lawmakers would join only a unity government that includes both Likud and Blue and White. He would be part of neither a limited coalition of the right or the left nor a minority cabinet, he said, and he blamed Benjamin Netanyahu and Benny Gantz alike.

    Gantz, whose time to form a government was to run out at midnight, informed the president hours later that he had failed. Netanyahu gave up his own attempt last month.

    Any lawmaker can now try to collect 61 signatures within 21 days. Analysts gave that little chance.
  formation: israel-2019-09
  day: 2019-11-20

- id: wilmes-deux-serment
  language: fr
  style: local
  text: |
    Bruxelles, mardi 17 mars 2020

    Sophie Wilmès et ses ministres ont prêté serment ce mardi devant le Roi. L'équipe ne change pas : c'est toujours la coalition minoritaire MR, CD&V et Open VLD, mais elle sort des affaires courantes pour affronter l'épidémie de coronavirus.

    La Chambre est convoquée jeudi 19 mars pour le vote de confiance. Le résultat ne fait guère de doute. Le PS et Ecolo ont fait savoir lundi qu'ils voteraient la confiance sans entrer au gouvernement.

    La N-VA, elle, ne la votera pas. Le parti de Bart De Wever l'a annoncé lundi, tout en se disant prêt à discuter des pouvoirs spéciaux. Son président avait proposé ce week-end de diriger lui-même un cabinet d'urgence.

    Combien de temps durera cette formule ? On parle de six mois. Après, il faudra bien reprendre les négociations.
  formation: belgium-2019
  day: 2020-03-17

- id: islamabad-monday-live
  language: en
  style: ticker
  text: |
    LIVE: National Assembly picks a new prime minister

    5:20pm Shehbaz Sharif is elected with 174 votes. Desks are being thumped on what are now the government benches.

    3:50pm PTI members are filing out. Some are chanting.

    3:35pm Shah Mahmood Qureshi, on his feet, says PTI is boycotting the election and that its members will resign. The party will not lend legitimacy to a government "imposed" from abroad, he says.

    2:45pm Proceedings begin.

    1:30pm Quick recap. Imran Khan was voted out in the early hours of Sunday. Later that day PML-N entered Shehbaz Sharif for the job and PTI entered Qureshi; both sets of papers were accepted.

    1:00pm Welcome to our coverage this Monday afternoon. Reports that Khan himself will turn up have not been confirmed.
  formation: pakistan-2022
  day: 2022-04-11

- id: stormont-recall-organ-donation
  language: en
  style: local
  text: |
    Friday 10 February 2023

    MLAs have been called back to Stormont next Tuesday in the hope of clearing the way for Northern Ireland's new organ donation law.

    The recall was confirmed today. Before the Assembly can deal with anything else it must elect a Speaker, and that needs the support of unionists as well as nationalists.

    That support will not be there on 14 February. The DUP said today that it would not vote for any Speaker until its concerns about the Northern Ireland Protocol have been dealt with. The party stressed that it has nothing against the legislation, which is named after six-year-old Dáithí Mac Gabhann from Belfast, and said that Westminster could pass the missing piece itself.

    Five earlier attempts to fill the chair since last May's election have all failed.
  formation: northern-ireland-2022
  day: 2023-02-10

- id: sofia-gabrovski-cabinet-list
  language: en
  style: agency
  text: |
    SOFIA, December 12 - Prime minister-designate Nikolay Gabrovski handed President Rumen Radev the list of his proposed cabinet on Monday. The National Assembly will vote on him on Wednesday, December 14, it was announced.

    Gabrovski, a neurosurgeon, was put forward a week ago by GERB, the largest group with 67 of the 240 seats. He has appealed to members of all parties to back a government of experts.

    We Continue the Change was not persuaded. The party said on Monday that it would not support a GERB cabinet, no matter who was in it.

    Without that group, the second largest, the numbers look hard to find. Should he fail, the president must turn to We Continue the Change for the next attempt. Bulgaria has held four parliamentary elections in under two years.
  formation: bulgaria-2022
  day: 2022-12-12

- id: belem-hears-the-parties
  language: en
  style: agency
  text: |
    LISBON, Oct 21, 2015 - Portugal's president wrapped up talks with party leaders on Wednesday and must now decide whom to ask to form a government, with both Pedro Passos Coelho and the Socialist Antonio Costa claiming the job.

    Passos Coelho's centre-right alliance won the Oct. 4 election but lost its majority. The Socialists put Costa forward as prime minister when they saw President Anibal Cavaco Silva on Tuesday, saying he could count on a majority in parliament.

    The Left Bloc told the president the same day that it would vote to bring down a Passos Coelho cabinet, and the Communists followed suit on Wednesday.

    No agreement between the three left-wing parties has been signed. Sources close to the presidency said Cavaco Silva was likely to give Passos Coelho the first try, possibly as early as Thursday.
  formation: portugal-2015
  day: 2015-10-21

- id: rome-conte-hands-back
  language: en
  style: ticker
  text: |
    ITALY LIVE, Sunday 27 May 2018

    21.50 Carlo Cottarelli, once of the IMF, has been summoned for tomorrow morning. He may be asked to run a caretaker cabinet, which would hardly survive a confidence vote.

    21.15 The 5-Star Movement's Luigi Di Maio is talking about impeaching the president. The League wants new elections.

    20.40 President Mattarella explains himself on television: he accepted every minister on the list but one. He would not sign off Paolo Savona, a critic of the euro, for the Treasury.

    20.05 Giuseppe Conte has given up. The law professor was asked only on Wednesday to lead a government of 5-Star and the League.

    19.30 Conte is at the Quirinale. He went in through a side entrance.
  formation: null
  day: null

- id: tallinn-no-president
  language: en
  style: agency
  text: |
    TALLINN, Aug 30, 2016 - Estonia's parliament failed to elect a new president on Tuesday after none of the candidates reached the 68 votes required in three rounds over two days.

    In the final ballot Siim Kallas of the Reform Party, a former prime minister, was ahead of Mailis Reps of the Centre Party, but many members left their papers blank.

    The decision now passes to an electoral college of lawmakers and local councillors, which meets on Sept. 24. New candidates can enter at that stage, and several are expected to do so. Foreign Minister Marina Kaljurand, who is popular with voters, may be among them.

    President Toomas Hendrik Ilves steps down in October after two terms. The post is mostly ceremonial.
  formation: null
  day: null

- id: belfast-lord-mayor
  language: en
  style: local
  text: |
    Belfast has a new first citizen. Sinn Féin councillor Ryan Murphy was installed as Lord Mayor at City Hall on Monday night, at the first full meeting since May's local elections.

    The party is now the biggest on the council, with 22 of the 60 seats, and had first pick of the civic posts. The Greens' Áine Groogan becomes deputy Lord Mayor.

    Councillor Murphy said he wanted to be a mayor for everyone in the city. He takes the chain for a year.

    Unionist members wished him well, although one said ratepayers would judge the new council on bins and leisure centres and not on speeches. Seats on the committees were shared out by the usual formula. The next monthly meeting is in July.
  formation: null
  day: null
