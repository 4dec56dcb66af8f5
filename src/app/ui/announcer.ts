/** Time for everything that one action causes to be said in one announcement, in ms. */
const TOGETHER = 150;

/** Time to hear one word, in ms. */
const WORD = 300;

/** Number of news that can wait. In a storm of events, only the newest still matter. */
const WAITING = 4;

export type Announcer = ReturnType<typeof createAnnouncer>;

/**
 * Decides when a screen reader is told what. `say` answers the user at once; news of the playing run waits until the
 * last announcement has been heard.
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
    /** Sets what shows a text to screen readers. */
    speakThrough(element: (text: string) => void): void {
      write = element;
    },

    /**
     * Announces the result of a user's action, together with everything else that it causes. A later text about the
     * same subject replaces it, and an empty one takes it back.
     */
    say(text: string, subject = text): void {
      if (text === '') {
        said.delete(subject);
        return;
      }
      if (said.size === 0) speakAfter(0);
      said.set(subject, text);
    },

    /** Announces news of the playing run when its turn comes. Later news about the same subject replaces it. */
    tell(subject: string, text: string): void {
      news.delete(subject);
      news.set(subject, text);
      const [oldest] = news.keys();
      if (news.size > WAITING && oldest !== undefined) news.delete(oldest);
      if (said.size === 0) speakAfter(heardAt - Date.now());
    },

    /** Drops news that no longer matter, because the user went to another moment. */
    forget(): void {
      news.clear();
      if (said.size === 0) clearTimeout(timer);
    },
  };
}

/** Joins texts. A name before another text is closed like a sentence. */
export function joined(texts: readonly string[]): string {
  return texts
    .map((text, i) => (i < texts.length - 1 && /[\p{L}\p{N}]$/u.test(text) ? `${text}.` : text))
    .join(' ');
}

/** Two Chinese characters take about as long as a word. */
function wordsIn(text: string): number {
  return text.match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu)?.length ?? 0;
}
