/** The state that a frame reports about its run (docs/reference/embed.md). Times in simulated ms. */
export interface RunState {
  readonly time: number;
  readonly events: number;
  readonly playing: boolean;
  /** The current headline. `why` holds its explanation. */
  readonly sentence: string;
  readonly why: string;
  readonly leader: string | null;
  /** Counts since the run began. */
  readonly totals: {
    readonly elections: number;
    readonly wins: number;
    readonly term: number;
    readonly commits: number;
  };
}

/** Attributes that become parameters of the page's address (docs/reference/embed.md). */
const URL_PARAMETERS = ['lang', 'theme', 'speed', 'play', 'present', 'parts'] as const;

/**
 * The element's CSS. Below a width of 500 px, `.spacer` makes the element 620 px high, which the phone layout needs.
 * Unlike `min-height`, the spacer has no effect if the embedding page sets a height. The percentage in the spacer's
 * padding refers to the element's width.
 */
const STYLE = `
  :host { position: relative; display: block; aspect-ratio: 800 / 580; max-width: 100%; }
  :host([hidden]) { display: none; }
  .spacer { width: 0; padding-top: clamp(0px, (500px - 100%) * 10000, 620px); }
  iframe { position: absolute; top: 0; left: 0; box-sizing: border-box; padding: inherit; width: 100%; height: 100%; border: 0; }
  p { margin: 0; padding: 1em; border: 1px solid; font: inherit; }
  @media print {
    :host { container-type: inline-size; overflow: clip; break-inside: avoid; }
    iframe { width: var(--width); height: var(--height); transform-origin: 0 0; scale: tan(atan2(100cqw, var(--width))); }
  }
`;

const NO_PAGE_MESSAGE =
  'raftarium-run: name the page that shows the run, for example src="https://raftarium.example/".';

const notLoadedMessage = (name: string): string =>
  `raftarium-run: no scenario or lesson could be loaded from “${name}”.`;

const CLOSED_MESSAGE = 'The run was closed before this was done.';

const NO_ANSWER_MESSAGE = 'raftarium-run: the run did not open within a minute.';

/** How long a call waits for the run to open. A frame gives no sign if it shows a server's error page instead. */
const OPEN_TIMEOUT_MS = 60_000;

/** Falls back to `Object` in Node.js, which has no `HTMLElement` but may import this file while it builds a site. */
const BaseElement = globalThis.HTMLElement ?? (Object as unknown as typeof HTMLElement);

/** The script tag that fetched this file, if it is not a module. */
const currentScript = globalThis.document?.currentScript ?? null;

/** Returns the URL of the folder that `element.js` was loaded from, or null if a bundler has included this file. */
function findPageBesideScript(): string | null {
  const tags =
    currentScript instanceof HTMLScriptElement ? [currentScript] : Array.from(document.scripts);
  const tag = tags.find(({ src }) => /\/element\.js(?:[?#]|$)/.test(src));
  return tag === undefined ? null : new URL('./', tag.src).href;
}

/**
 * Parses a URL, or returns null. It avoids `URL.canParse`, so that an old browser still opens the page and shows its
 * "too old" notice.
 */
function parseUrl(address: string): URL | null {
  try {
    return new URL(address, document.baseURI);
  } catch {
    return null;
  }
}

interface PendingCall {
  readonly resolve: (state: RunState) => void;
  readonly reject: (why: Error) => void;
}

/**
 * `<raftarium-run scenario="figure-8">` shows a run in a frame, which pauses when it goes out of
 * view. A `moment` event fires when the run has advanced; its `detail` is the new `state`.
 */
export class RaftariumRun extends BaseElement {
  static readonly observedAttributes: readonly string[] = [
    'src',
    'scenario',
    'lesson',
    'run',
    'title',
    ...URL_PARAMETERS,
  ];

  /** The current state; null until the page has opened. */
  state: RunState | null = null;
  #frame: HTMLIFrameElement | null = null;
  #visibilityObserver: IntersectionObserver | null = null;
  readonly #pendingCalls = new Map<number, PendingCall>();
  /** Calls that wait for the page to open. */
  readonly #queuedSends: (() => void)[] = [];
  /** Why there is no run to call. */
  #failure: string | null = null;
  #lastCallId = 0;

  play(): Promise<RunState> {
    return this.#call('play');
  }

  pause(): Promise<RunState> {
    return this.#call('pause');
  }

  /** Goes to a time, in ms, and pauses there. */
  seek(time: number): Promise<RunState> {
    return this.#call('seek', time);
  }

  /** Advances by this many ms without playing, and pauses there. */
  advance(ms: number): Promise<RunState> {
    return this.#call('advance', ms);
  }

  /** Carries out a command, for example `{ do: 'kill', node: 'S1' }`. */
  dispatch(command: { readonly do: string; readonly [field: string]: unknown }): Promise<RunState> {
    return this.#call('dispatch', command);
  }

  connectedCallback(): void {
    window.addEventListener('message', this.#handleMessage);
    window.addEventListener('beforeprint', this.#fixPrintSize);
    this.#visibilityObserver = new IntersectionObserver((entries) => {
      const isOutOfView = entries.at(-1)?.isIntersecting === false;
      if (isOutOfView && this.state?.playing === true) this.pause().catch(() => undefined);
    });
    this.#visibilityObserver.observe(this);
    this.#render();
  }

  disconnectedCallback(): void {
    window.removeEventListener('message', this.#handleMessage);
    window.removeEventListener('beforeprint', this.#fixPrintSize);
    this.#visibilityObserver?.disconnect();
    this.#resetConnection();
  }

  attributeChangedCallback(_: string, oldValue: string | null, newValue: string | null): void {
    if (oldValue !== newValue && this.isConnected) this.#render();
  }

  /** Returns null for an empty attribute too, because templates write one when they have no value. */
  #readAttribute(name: string): string | null {
    return this.getAttribute(name) || null;
  }

  /** The page's URL for the current attributes; null if no page is known. */
  #buildUrl(): string | null {
    const page = this.#readAttribute('src') ?? findPageBesideScript();
    const url = page === null ? null : parseUrl(page);
    if (url === null) return null;
    for (const kind of ['scenario', 'lesson']) {
      const name = this.#readAttribute(kind);
      // The URL of a lesson's file, relative to the embedding page.
      if (name?.includes('/') === true || name?.endsWith('.json') === true)
        url.searchParams.set('lesson', new URL(name, document.baseURI).href);
      else if (name !== null) {
        // The name goes into the hash, because a static server has no folder for an unknown name, and its error page
        // would never reply.
        url.hash = `${kind}=${encodeURIComponent(name)}`;
        if (!/(?:\/|\.html)$/.test(url.pathname)) url.pathname += '/';
      }
    }
    for (const name of URL_PARAMETERS) {
      const value = this.#readAttribute(name);
      if (value !== null) url.searchParams.set(name, value);
    }
    // The attribute holds a link from Share, or only the part after its #.
    const run = this.#readAttribute('run');
    if (run !== null) url.hash = run.slice(run.indexOf('#') + 1);
    return url.href;
  }

  #render(): void {
    const url = this.#buildUrl();
    if (url === null) {
      this.#fail(NO_PAGE_MESSAGE);
      return;
    }
    if (this.#frame?.src !== url) {
      this.#resetConnection();
      this.#failure = null;
      this.#frame = document.createElement('iframe');
      this.#frame.allow = 'clipboard-write; fullscreen';
      this.#frame.loading = this.#queuedSends.length > 0 ? 'eager' : 'lazy';
      this.#frame.src = url;
      const spacer = document.createElement('div');
      spacer.className = 'spacer';
      this.#show(spacer, this.#frame);
    }
    this.#frame.title = this.title || 'Raft, live';
  }

  #show(...content: readonly HTMLElement[]): void {
    const style = document.createElement('style');
    style.textContent = STYLE;
    (this.shadowRoot ?? this.attachShadow({ mode: 'open' })).replaceChildren(style, ...content);
  }

  /** Rejects all calls until another run is loaded, and shows the reason in place of the frame unless `keepsFrame`. */
  #fail(message: string, keepsFrame = false): void {
    this.#resetConnection();
    this.#failure = message;
    for (const send of this.#queuedSends.splice(0)) send();
    if (keepsFrame) return;
    const notice = document.createElement('p');
    notice.textContent = message;
    this.#frame = null;
    this.#show(notice);
  }

  #call(name: string, argument?: unknown): Promise<RunState> {
    return new Promise((resolve, reject) => {
      const send = () => {
        if (this.#failure !== null) {
          reject(new Error(this.#failure));
          return;
        }
        const id = ++this.#lastCallId;
        this.#pendingCalls.set(id, { resolve, reject });
        this.#frame?.contentWindow?.postMessage({ raftarium: name, with: argument, id }, '*');
      };
      if (this.state === null && this.#failure === null) this.#sendWhenOpen(send, reject);
      else send();
    });
  }

  #sendWhenOpen(send: () => void, reject: PendingCall['reject']): void {
    // A lazy frame would not load until the reader scrolls to it.
    if (this.#frame !== null) this.#frame.loading = 'eager';
    this.#queuedSends.push(send);
    setTimeout(() => {
      const index = this.#queuedSends.indexOf(send);
      if (index === -1) return;
      this.#queuedSends.splice(index, 1);
      reject(new Error(NO_ANSWER_MESSAGE));
    }, OPEN_TIMEOUT_MS);
  }

  /** Rejects the pending calls, because the page that would have replied is gone. */
  #resetConnection(): void {
    this.state = null;
    for (const { reject } of this.#pendingCalls.values()) reject(new Error(CLOSED_MESSAGE));
    this.#pendingCalls.clear();
  }

  /**
   * Freezes the iframe's size before printing. Scripts laid out the run for the screen, so on paper it is scaled to
   * fit.
   */
  readonly #fixPrintSize = (): void => {
    this.#frame?.style.setProperty('--width', `${this.clientWidth}px`);
    this.#frame?.style.setProperty('--height', `${this.clientHeight}px`);
  };

  readonly #handleMessage = ({ source, data }: MessageEvent): void => {
    const frame = this.#frame?.contentWindow ?? null;
    if (frame === null || source !== frame) return;
    const {
      raftarium: kind,
      id,
      why,
      notLoaded,
      ...rest
    } = Object(data) as Record<string, unknown>;
    // The frame explains what is wrong with a lesson's file or with its own files, so it stays in view.
    if (typeof notLoaded === 'string') {
      const reason = kind === 'refused' ? String(why) : notLoadedMessage(notLoaded);
      this.#fail(reason, notLoaded.includes('://'));
    } else if (kind === 'ready') {
      this.#resetConnection();
      this.#failure = null;
    }
    if (this.#failure !== null) return;
    const call = this.#pendingCalls.get(id as number);
    this.#pendingCalls.delete(id as number);
    if (kind === 'refused') {
      call?.reject(new Error(String(why)));
      return;
    }
    this.state = { ...rest, why } as unknown as RunState;
    call?.resolve(this.state);
    if (kind === 'ready') for (const send of this.#queuedSends.splice(0)) send();
    this.dispatchEvent(new CustomEvent('moment', { detail: this.state }));
  };
}

declare global {
  interface HTMLElementTagNameMap {
    'raftarium-run': RaftariumRun;
  }
}

if (globalThis.customElements?.get('raftarium-run') === undefined) {
  globalThis.customElements?.define('raftarium-run', RaftariumRun);
}
