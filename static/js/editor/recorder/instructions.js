// @ts-check
// Turns the labels of the controls that an instructor used into the words of a step.

// A label that begins with one of these is an instruction already. Any other is quoted.
const VERBS = new Set(
  (
    "Add Allow Ask Block Buy Change Cut Deliver Disconnect Drag Drop Elect Evict Grant Join Let " +
    "Make Move Open Pause Place Reconnect Remove Repair Restart Restore Resume Return Run Send " +
    "Split Start Steal Stop Use"
  ).split(" "),
);
const TIMES = ["", "", " twice", " three times", " four times", " five times"];
const LIST = new Intl.ListFormat("en-GB");

/**
 * "Stop n1" for "Stop: n1", and "Choose “New round”" for "New round".
 * @param {string} label Of a button in a picture.
 */
export function phraseLabel(label) {
  const plain = label.replace(/^[←→\s]+|[←→\s]+$/g, "");
  const isInstruction = VERBS.has(plain.split(/\W/)[0]);
  return isInstruction ? plain.replace(/^(\w+):/, "$1") : `Choose “${plain}”`;
}

/**
 * @param {string} thing The label of what was dragged.
 * @param {string} zone The label of where it was dropped, such as "Move to Ana’s island".
 */
export function phraseDrag(thing, zone) {
  const name = /^[a-z]\S*$/.test(thing) ? thing : `“${thing}”`;
  if (zone.startsWith("Move ")) return `Move ${name} ${zone.slice("Move ".length)}`;
  if (!VERBS.has(zone.split(" ")[0])) return `Drag ${name} to “${zone}”`;
  return `Drag ${name} to ${zone[0].toLowerCase()}${zone.slice(1)}`;
}

/**
 * Makes sentences of them. Equal neighbours are counted, and neighbours with the same action that
 * differ in one name share a sentence: "Let Ana and Ben pay."
 * @param {{words: string, action?: string}[]} acts
 */
export function joinInstructions(acts) {
  /** @type {Sentence[]} */
  const sentences = [];
  for (const act of acts) if (!sentences.at(-1)?.absorb(act)) sentences.push(new Sentence(act));
  return sentences.join(" ");
}

/** A quotation is one part, and so is a noun with "the". */
const splitParts = (/** @type {string} */ words) => words.match(/“.*?”|the \S+|\S+/g) ?? [];

class Sentence {
  /** @param {{words: string, action?: string}} act */
  constructor({ words, action }) {
    /** @type {string[]} */
    this.parts = splitParts(words);
    this.action = action;
    this.count = 1;
    this.slot = -1; // the index of the part that differs
    /** @type {string[]} What the later acts have in that place. */
    this.others = [];
  }

  /**
   * Returns whether the act has become a part of this sentence.
   * @param {{words: string, action?: string}} act
   */
  absorb({ words, action }) {
    const parts = splitParts(words);
    if (action !== this.action || parts.length !== this.parts.length) return false;
    const differing = [...parts.keys()].filter((at) => parts[at] !== this.parts[at]);
    if (!differing.length && !this.others.length) {
      this.count += 1;
      return true;
    }
    const [slot] = differing;
    if (differing.length !== 1 || slot === 0 || this.count > 1) return false;
    if ((this.others.length && slot !== this.slot) || this.others.includes(parts[slot]))
      return false;
    // One thing cannot be in two places.
    if (["Move", "Drag", "Place"].includes(this.parts[0]) && slot > 1) return false;
    this.slot = slot;
    this.others.push(parts[slot]);
    return true;
  }

  toString() {
    const { slot, others, count } = this;
    const parts = this.parts.map((part, at) =>
      at === slot ? LIST.format([part, ...others]) : part,
    );
    const [words, anyNode] = [parts.join(" "), /^(Stop|Start|Restart|Move) a ((?:stopped )?\w+)/];
    if (count > 1 && anyNode.test(words)) return `${words.replace(anyNode, `$1 ${count} $2s`)}.`;
    return `${words}${TIMES[count] ?? ` ${count} times`}.`;
  }
}
