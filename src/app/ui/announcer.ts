/** Texts within this time, such as all effects of one action, are joined into one announcement. */
const TOGETHER = 150;

/** An estimate of a screen reader's speed. */
const WORD = 300;

/** In a burst of events, only the newest still matter. */
const WAITING = 4;

export type Announcer = ReturnType<typeof createAnnouncer>;

/**
 * Schedules announcements. `announceNow` responds to the user; `enqueue` is for events of the playing run, which wait
 * until the previous announcement has been spoken.
 */
export function createAnnouncer() {
  let write: ((text: string) => void) | null = null;
  const said = new Map<string, string>();
  const news = new Map<string, string>();
  let heardAt = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function speak(): void {
    const heard = said.size > 0 ? said : news;
    if (heard.size === 0) return;
    const text = joined([...heard.values()]);
    heard.clear();
    write?.(text);
    heardAt = Date.now() + wordsIn(text) * WORD;
    if (news.size > 0) speakAfter(heardAt - Date.now());
  }

  function speakAfter(ms: number): void {
    clearTimeout(timer);
    timer = setTimeout(speak, Math.max(TOGETHER, ms));
  }

  return {
    /** Sets the function that writes to the live region. */
    speakThrough(element: (text: string) => void): void {
      write = element;
    },

    /**
     * Announces the result of a user's action, together with its other effects. A later text on the same topic replaces
     * it, and an empty one withdraws it.
     */
    say(text: string, subject = text): void {
      if (text === '') {
        said.delete(subject);
        return;
      }
      if (said.size === 0) speakAfter(0);
      said.set(subject, text);
    },

    /** A later text on the same topic replaces a queued one. */
    tell(subject: string, text: string): void {
      news.delete(subject);
      news.set(subject, text);
      const [oldest] = news.keys();
      if (news.size > WAITING && oldest !== undefined) news.delete(oldest);
      if (said.size === 0) speakAfter(heardAt - Date.now());
    },

    /** Call this when the user goes to another moment, which makes the queued texts outdated. */
    forget(): void {
      news.clear();
      if (said.size === 0) clearTimeout(timer);
    },
  };
}

/** Adds a full stop to a text that lacks one, unless it is the last. */
export function joined(texts: readonly string[]): string {
  return texts
    .map((text, i) => (i < texts.length - 1 && /[\p{L}\p{N}]$/u.test(text) ? `${text}.` : text))
    .join(' ');
}

/** Two Chinese characters take about as long as a word. */
function wordsIn(text: string): number {
  return text.match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu)?.length ?? 0;
}
