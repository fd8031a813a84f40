/* Model-written and model-labelled samples. */

/** Texts with the queries that should find them, and queries that should find nothing. */
export interface Samples {
  readonly texts: readonly (readonly [text: string, ...paraphrases: string[]])[];
  readonly nonsense: readonly string[];
  /** Real subjects that no text has. */
  readonly absent: readonly string[];
}

const list = (text: string): string[] => text.split(/,\s+/);

/** Samples for choosing thresholds. */
export const TUNING: Samples = {
  texts: [
    ["My puppy chews the sofa.", "dog", "pet destroys furniture"],
    ["My car is broken and will not start in the morning.", "automobile", "vehicle repair"],
    ["The customer has not paid the invoice from March.", "overdue bill", "late payment"],
    ["The deployment failed because the container ran out of memory.", "OOM", "release crashed, not enough RAM"],
    ["How do I bake sourdough with a crisp crust?", "bread", "recipe for a loaf"],
    ["I need a flight to Lisbon and a hotel for three nights.", "trip to Portugal", "travel booking"],
    ["Users cannot sign in after resetting their password.", "login problem", "authentication broken"],
    ["The SELECT on orders takes twelve seconds, so I added an index.", "slow database query", "SQL performance"],
    ["I have had a headache and a fever since Monday.", "sick", "flu symptoms"],
    ["Write a cover letter for a position as a nurse.", "job application", "hospital career"],
    ["The tomatoes in my backyard have yellow leaves.", "gardening", "plant disease"],
    ["Should I put my savings into index funds or bonds?", "investing", "where to keep my money"],
    ["The landlord wants to raise the rent by twenty percent.", "apartment costs", "lease increase"],
    ["Our pods keep restarting with CrashLoopBackOff.", "kubernetes", "k8s container fails repeatedly"],
    ["Wedding plans", "marriage", "getting married"],
    ["The button overlaps the footer on small phones.", "mobile layout bug", "responsive CSS"],
    ["I lie awake until three every night.", "insomnia", "trouble sleeping"],
    ["It will pour all weekend, with thunder on Sunday.", "weather", "rain forecast"],
    [
      "I looked into the report. Two threads each take one mutex and then wait for the other, so neither continues. I changed the order in which they are taken, and the suite passes now.",
      "deadlock",
      "concurrency bug",
    ],
    ["Give me a sixteen-week plan for my first marathon.", "running", "long distance race training"],
  ],
  nonsense: list(`asdfghjkl, qwxz, zxcvb nmqwe, flurbo, blorptastic, xyzzy plugh, qqqqq, fnord wibble zonk, kjhkjh, a8f3k2, zzzz qqqq xxxx,
    grumpf, vorpal snick, lkjasd oiuwer, thrax bleen, jjjj kkkk, wubba lubba, mlkqsjdf, ztrk 991, splonk, quzzle frimp dax, hjkl, uiopuiop,
    gronkle, bxrtq plmnk, ababab, nyarlo, drindle pask, 7h3q9z, skree vunt olp`),
  absent: list(`volcano eruption, medieval castles, giraffe, violin lessons, quantum entanglement, lipstick, the French revolution,
    scuba diving, Buddhist monks, dinosaur fossils, how to tie a necktie, basketball playoffs, submarine, oil painting, coal mining`),
};

/** Samples for reporting. Do not choose thresholds by them. */
export const HELD_OUT: Samples = {
  texts: [
    ["Our kitten refuses to eat her dinner.", "cat", "pet has no appetite"],
    ["The chain of my bicycle keeps slipping off.", "bike", "cycling repair"],
    ["Which expenses can I deduct on my return to the IRS?", "taxes", "income tax write-offs"],
    ["The TLS certificate of the shop expired last night.", "SSL", "https no longer valid"],
    ["How long should spaghetti boil for a carbonara?", "pasta", "cooking Italian noodles"],
    ["My molar hurts when I drink something cold.", "toothache", "dentist"],
    ["Water is dripping from the pipe under the kitchen sink.", "plumber", "leaking drain"],
    ["I want to ask my boss for higher pay.", "salary", "negotiating a raise"],
    ["This spec passes locally but fails at random on Jenkins.", "flaky test", "unreliable CI build"],
    ["I committed to the wrong branch and want to take it back.", "git undo", "revert a change in version control"],
    ["Our newborn cries for hours after feeding.", "baby", "infant colic"],
    ["Recommend something scary to watch at the cinema.", "horror movie", "film suggestions"],
    ["The wireless signal drops in the bedroom.", "wifi", "bad internet connection at home"],
    ["Birthday presents for Mum", "gift ideas", "what to buy my mother"],
    ["ENOSPC: no space left on device", "disk full", "out of storage"],
    ["The parcel was sent two weeks ago and has not arrived.", "late delivery", "lost shipment"],
    ["Help me practise conjugating verbs before I move to Madrid.", "learning Spanish", "grammar exercises"],
    ["My espresso tastes sour. Should I grind finer?", "coffee", "barista tips"],
    [
      "I plotted both curves. The loss on the training set keeps falling, while the validation loss rises after the fifth epoch. I added dropout and early stopping, and will report back tomorrow.",
      "overfitting",
      "neural network does not generalize",
    ],
    ["Somebody emailed me a fake bank page to steal my details.", "phishing", "online scam"],
    ["How many photovoltaic modules fit on our roof?", "solar panels", "renewable energy at home"],
    ["Can we move tomorrow's call to Friday afternoon?", "reschedule meeting", "postpone appointment"],
    ["I want to shed ten kilos by eating fewer calories.", "diet", "weight loss"],
    ["The heap grows by 50 MB an hour until Node crashes.", "memory leak", "RAM usage keeps rising"],
  ],
  nonsense:
    list(`qwertzuiop, xqzjk, sdkfjh wekrjh, zorblax, flibber jabber wock, mmmmmm, vbnm ghjk, plorf, krzzt bnng, x9y8z7, glorp fizzle snarf,
    awefawef, twindle, yuiyui hjhj, zxqv wkpj, borogove mimsy, ppqqrr, oaisjd, 4kf92m zz1, shlorp, quonk, frabjous tulgey, rtyfgh vbn, wxyzzq,
    blargh, nimzo praxel dun, asdf, lkj lkj lkj, ghrmbl, jibbly wibbly, цукенг, zzyzx qwv, hurgle, ekwjrn, fwoop dwee, 0x0q0z, snigglefritz,
    tqbfj otld, kwyjibo, uuu iii ooo`),
  absent: list(`penguins, Egyptian pyramids, ballet shoes, black holes, sheep farming, Shakespeare sonnets, ice hockey, perfume, coral reef,
    who won the battle of Waterloo, saxophone, origami, camel racing, Greek mythology, diamond necklace, tractor, earthquake, circus clown,
    rules of poker, rainforest frogs`),
};

/** Texts with little meaning, to which models put nonsense close. */
export const CHATTER: readonly string[] = list(`ok, thanks, Hello, yes please, Notes, New session, continue, hmm, test, Done., lgtm, why?,
  IMG_2041.jpg, data.csv, 3f9a1c7e, npm ci, ls -la, foo bar, Untitled, try again`);
