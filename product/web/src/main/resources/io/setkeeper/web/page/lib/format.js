// Texts for numbers and times. Times are seconds since 1970, and appear in the browser's zone.

function formatter(options) {
  const format = new Intl.DateTimeFormat('en-GB', options);
  return seconds => format.format(seconds * 1000);
}

export const day = formatter({ day: 'numeric', month: 'short' });
export const minute = formatter({ timeStyle: 'short' });
export const second = formatter({ timeStyle: 'medium' });
export const moment = seconds => `${day(seconds)} ${second(seconds)}`;
export const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** The offset from UTC that the zone has at a time, such as +05:30. */
export function offset(seconds) {
  const minutes = -new Date(seconds * 1000).getTimezoneOffset();
  return `${minutes < 0 ? '-' : '+'}${new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16)}`;
}

/** A moment with its zone as the CLI names it, for a place without a legend. */
export const zoned = seconds => `${moment(seconds)} UTC${offset(seconds).replace(/\+00:00|(?<=[+-])0|:00$/g, '')}`;

/** A time as the value of an input. */
export const localTime = seconds => new Date((seconds - new Date(seconds * 1000).getTimezoneOffset() * 60) * 1000).toISOString().slice(0, 19);

/** A time that means the same on every machine. */
export const timestamp = seconds => `${localTime(seconds)}${offset(seconds)}`.replace('+00:00', 'Z');

export function duration(seconds) {
  if (seconds < 10) return `${Number(seconds.toFixed(1))} s`;
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3600)} h`;
  return `${Math.round(seconds / 86_400)} days`;
}

export const ago = (seconds, now) => `${duration(Math.max(0, Math.round(now - seconds)))} ago`;
export const latency = millis => (millis < 1000 ? `${Math.round(millis)} ms` : duration(millis / 1000));
export const amount = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 }).format;
export const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** Capitalizes the first word, unless it looks like a name. */
export const sentence = text => text.replace(/^(?!mongod )[a-z](?=[a-z]*( |$))/, letter => letter.toUpperCase());
