/** Links, files and embed code. */
export const enShare = {
  tabs: {
    link: 'Link',
    picture: 'Picture',
    clip: 'Clip',
    pdf: 'PDF',
    embed: 'Embed',
    file: 'File',
  },
  link: 'Link to this run',
  copy: 'Copy link',
  addToClass: (name: string) => `Add to my class “${name}”`,
  class: {
    link: 'Link to this class',
    note: 'The link contains the whole class as it is now. After a correction, copy a new link.',
    hostedNote: 'The link opens the whole class from its file, with any later corrections.',
    copied: 'Copied. The link opens the whole class.',
    longLink: 'This link is so long that a mail program may cut it.',
    noLink: 'This class is too long for a link. You can still present it, print it and save it.',
    frame: 'Code to embed this class',
    frameNote: 'Use this code to embed the whole class in a course page.',
    pdfNote:
      'The hand-out contains the whole class, with one page for each stop. A lesson prints only its first step.',
    fileNote:
      'The file contains the whole class. To open it again, choose it in My classes, or drop it on the page.',
    hosting:
      'For a short link that also gets your later corrections, put the class’s file on a web server, and hand out:',
    fileAddress: 'ADDRESS-OF-THE-FILE',
    empty: 'This class has no items to share yet.',
  },
  localLink: {
    warning: 'This link opens only on this computer.',
    advice:
      'To share it, put Raftarium on a website and create the link there. See “Publish the page” in docs/lessons.md.',
  },
  byHand: 'This page cannot use the clipboard. The text is selected, so you can copy it yourself.',
  copied: 'Copied. The link opens this run at this point.',
  note: 'The link contains the whole run, and opens it at this moment.',
  noLessonLink: 'This lesson is too long for a link. Save it as a file.',
  lessonAddress:
    'This copy is too long for a link, so the link opens the built-in lesson, without any changes or notes.',
  noteOmitted:
    'With your note, the link would be too long, so it has no note. Send the note beside it.',
  noLink: 'This run is too long for a link. Save it as a file.',
  frame: 'Code to embed this run',
  copyFrame: 'Copy code',
  copiedFrame: 'Copied. Paste it into the HTML of your page.',
  frameNote:
    'Use this code to embed the run in a course page or in slides. It opens paused at this point.',
  /** The hint shown inside an iframe, which may not be allowed to open a tab. */
  newTab: 'To open the whole page, copy this link and paste it into a new tab.',
  lesson: {
    note: 'The link opens this lesson at step 1, or wherever the recipient left off in their browser. It does not contain your answers.',
    copied: 'Copied. The link opens this lesson, but does not contain your answers.',
    frameNote: 'Use this code to embed the lesson in a course page or in slides.',
  },
  recording: {
    note: 'The link opens this recording at its start, without your actions.',
    copied: 'Copied. The link opens this recording at its start.',
    frameNote: 'Use this code to embed the recording in a course page or in slides.',
  },
  logs: {
    link: 'Link to these logs',
    note: 'The link opens these logs. Hidden answers stay hidden.',
    copied: 'Copied. The link opens these logs. Hidden answers stay hidden.',
    frameNote: 'Use this code to embed these logs in a course page or in slides.',
  },
  question: {
    link: 'Link to this question',
    note: 'The link opens this question with its answer.',
    copied: 'Copied. The link opens this question with its answer.',
  },
  comparison: {
    link: 'Link to this comparison',
    frameNote: 'Use this code to embed the comparison in a course page or in slides.',
    note: 'The link opens this comparison at its start.',
    copied: 'Copied. The link opens this comparison at its start.',
  },
  forSlide: 'Large text, for a slide',
  /** The user's note, which is sent with the link. */
  yourNote: 'Add a note on this moment',
  sendersNote: 'Note from the sender:',
  read: 'Dismiss',
  /** Opens the phone's own share menu. */
  send: 'Send',
  /** Notes on sharing a recorded run. */
  ofFile:
    'This run comes from your own file and never leaves this page. To share it, send the file.',
  bundled: 'This recording comes with the page, so there is no file to save. Share its link.',
  fileNote:
    'The file contains the whole run. To open it again, choose Scenarios, or drop it on the page.',
  save: 'Save as file',
  openNote:
    'Open a recording of your own Raft, or a saved run or class. You can also drop it on the page, or paste it.',
  ownRaft: {
    check: 'Check one server against Figure 2, over HTTP:',
    watch: 'Watch three of your servers live on this page:',
    record:
      'Record a run of your own tests, then drop the file or folder here to find the wrong step.',
  },
  recorders: 'Recorders:',
  guide: 'Guide',
  recordingFormat: 'Recording format',
};

export type ShareWords = typeof enShare;
