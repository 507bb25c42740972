// Values in words: lists, moments, and numbers with the unit that their name ends with.

/**
 * `"{node} became leader of term {term}"` with the values given; an unknown name stays visible, as
 * a fault of the lab's text. A noun that repeats its count's name agrees with it, so
 * `"{keys} keys"` can give "1 key".
 */
export function fill(template, values) {
  return template.replace(/\{(\w+)\}( \1\b)?/g, (whole, name, noun = "") =>
    name in values ? say(values[name]) + (values[name] === 1 ? makeSingular(noun) : noun) : whole,
  );
}

/** For regular plurals. Units such as "ms" stay as they are. */
function makeSingular(noun) {
  return noun.replace(/ies$/, "y").replace(/(?<=ss|sh|tch|x)es$|(?<=\w\w[^su])s$/, "");
}

/** A value as a reader wants it: lists joined with commas and "and", nothing for nothing. */
export function say(value) {
  if (Array.isArray(value))
    return value.length > 1
      ? `${value.slice(0, -1).map(say).join(", ")} and ${say(value.at(-1))}`
      : value.map(say).join("");
  if (value === null || value === undefined || value === "") return "none";
  if (value === true) return "yes";
  if (value === false) return "no";
  if (typeof value === "object")
    return Object.entries(value)
      .map(([name, one]) => `${name} ${say(one)}`)
      .join(", ");
  return String(value);
}

export function seconds(t_us, digits = 2) {
  const step_us = digits > 2 ? 1_000 : 10_000;
  return `${((Math.floor(t_us / step_us) * step_us) / 1e6).toFixed(digits)} s`;
}

export function milliseconds(span_us) {
  return span_us < 10_000
    ? `${(span_us / 1000).toFixed(1)} ms`
    : `${Math.round(span_us / 1000)} ms`;
}

const UNITS = {
  us: milliseconds,
  ms: (ms) => `${ms} ms`,
  ppm: (ppm) => `${ppm / 10_000} %`,
  percent: (percent) => `${percent} %`,
  bytes_per_s: (bytes) => `${bytes} bytes/s`,
  per_s: (rate) => `${rate} per second`,
  bytes: (bytes) => `${bytes} bytes`,
};
const MEASURED = /^(.+?)_(us|ms|ppm|percent|bytes_per_s|per_s|bytes)(?=\.|$)/;

/** A value with the unit in its name: `latency_us: 50000` is "50 ms", `loss_ppm: 50000` "5 %". */
export function measured(name, value) {
  const unit = typeof value === "number" ? MEASURED.exec(name)?.[2] : null;
  return unit ? UNITS[unit](value) : say(value);
}

/** The same with the words of its name: "latency 50 ms". */
export function quantity(name, value) {
  return `${(MEASURED.exec(name)?.[1] ?? name).replaceAll("_", " ")} ${measured(name, value)}`;
}
