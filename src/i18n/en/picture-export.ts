/** Export of pictures and clips. */
export const enPictureExport = {
  title: 'A picture for a slide',
  subject: 'Shows',
  subjects: {
    all: 'As on the screen',
    stage: 'Cluster',
    log: 'Logs',
    values: 'Cluster and Values',
    replication: 'Replication',
    'space-time': 'Space-time',
  },
  /** The labels of the save buttons, keyed by file type. */
  svg: 'Save as SVG',
  png: 'Save as PNG',
  copy: 'Copy picture',
  note: 'Shows this moment at 1920 × 1080. You can edit an SVG, including its text, in Inkscape or PowerPoint.',
  comparisonNote: 'Shows both runs to their end, at 1920 × 1080.',
  saved: (name: string) => `Saved as ${name}.`,
  copied: 'Copied. Paste it into a slide.',
  failed: 'The export failed in this browser.',
  handOut: {
    print: 'Print or save as PDF',
    note: 'Each stop gets its own 16:9 page. To get a file, choose PDF in the print dialog.',
    comparisonNote:
      'The comparison gets one 16:9 page. To get a file, choose PDF in the print dialog.',
    progress: 'Preparing the pages',
    cancel: 'Cancel',
    failed: (title: string) =>
      `“${title}” could not be printed. Check that it opens, and try again.`,
    printClass: 'Print the class',
    close: 'Close',
    landscape: 'Choose landscape in the print dialog.',
    forbidden:
      'This site does not allow printing from its frame. Open this link to the whole page in a new tab, and print there.',
    linkCopied: 'Copied. Paste the link into a new tab, and print there.',
    instruction:
      'To print the slides of this class, close the print dialog. Then click “Print or save as PDF”, or press Ctrl+P (⌘P on a Mac).',
    ownRun: 'A Raft run',
    link: 'Open in Raftarium',
  },
  clip: {
    between: (from: string, to: string) => `From ${from} to ${to}.`,
    length: (seconds: string, size: string | null) =>
      `${seconds} s, ${size === null ? 'size …' : `about ${size} MB`}`,
    tooLong: (max: number) =>
      `The clip would be longer than ${max} s. Choose a shorter range or a higher speed.`,
    from: 'Start here',
    to: 'End here',
    wholeRun: 'Whole run',
    format: 'Format',
    formats: { gif: 'GIF', video: 'Video' },
    make: 'Make clip',
    stop: 'Stop',
  },
};

export type PictureExportWords = typeof enPictureExport;
