/** Presenter mode. */
export const enPresenter = {
  editor: {
    intro:
      'Play with the cluster, and then add your run here. It becomes a series of stops that you can edit, present and print.',
    addRun: 'Add my current run',
    addOther: 'Add a scenario, lesson or link',
    untitled: (number: number) => `Example ${number}`,
    separator: ', ',
    stopCount: (count: number) => `${count} ${count === 1 ? 'stop' : 'stops'}`,
    stepCount: (count: number) => `${count} ${count === 1 ? 'step' : 'steps'}`,
    kinds: {
      run: 'Your example',
      logs: 'Your logs',
      lesson: 'Lesson',
      scenario: 'Scenario',
      comparison: 'Comparison',
    },
    stops: 'Stops',
    stopOf: (number: number, count: number) => `Stop ${number} of ${count}`,
    betweenStops: 'There is no stop at this moment. Add one to type your own text.',
    withoutStops: 'This item has no stops to edit. Present it to see it as your class will.',
    picture: 'Picture of the selected moment',
    headline: 'Headline',
    explanation: 'Explanation',
    places: { start: 'Title page', end: 'End' },
    moreText: 'More text',
    shortTexts: { watch: 'Headline on the way to this stop', name: 'Name on the timeline' },
    restore: 'Restore the text',
    view: 'Picture',
    textAlone: 'Text alone',
    applyView: 'Use for all stops',
    duplicateStop: 'Duplicate stop',
    lessonNote:
      'A lesson is presented in full, but only its first step is printed, and its text cannot be edited here. For pages that you can edit and print, add a scenario on the same topic.',
    deleteStop: 'Delete stop',
    startHere: 'Start here',
    startHereHint: 'Delete all stops before this one',
    restoreOpening: 'Bring the opening back',
    addStop: 'Add a stop here',
    stepBack: 'Step back',
    stepForward: 'Step forward',
    openAsRun: 'Continue this run',
    putBack: (title: string) => `Put my run back into “${title}”`,
    links: 'Link to this item',
    itemLink: 'Link to this item alone',
    itemEmbed: 'Code that embeds this item',
    copyCode: 'Copy code',
    opening: 'Opening…',
    itemTooLong:
      'This item is too long for a link of its own. Use Share to hand out the whole class.',
    stopsReplaced: (count: number) =>
      count === 0
        ? 'The stops after your change are new. No typed text was replaced.'
        : `The stops after your change are new. They replace ${count} ${count === 1 ? 'stop' : 'stops'} with typed text, which Undo brings back.`,
    history: {
      undo: (name: string) => `Your last change to “${name}” was undone.`,
      redo: (name: string) => `Your change to “${name}” was made again.`,
    },
    notices: {
      conflict:
        'Another tab has changed the same part, so its version was kept. Check the list for two versions of an item.',
      selectionDeleted: 'Another tab has deleted the stop or item that you had selected.',
      classDeleted: 'The class was deleted. You can restore it in My classes.',
      classDeletedWithoutCopy: 'The class was deleted. Only Undo in this tab can bring it back.',
      namesakeAdded:
        'Added to My classes. You already have a class with this name, and it is unchanged.',
      classAdded: 'Added to My classes. Your other classes are unchanged.',
      classFound: 'You already have this class, so your copy was opened.',
      stopDuplicated: 'The stop was duplicated, and the copy is selected.',
      viewApplied: 'All stops of this item now have this picture.',
      stopDeleted: 'The stop was deleted.',
      openingLeftOut:
        'This item starts after the opening of your run. The title page has a button that brings the opening back.',
      openingRestored: 'The opening is back.',
      runTrimmed: 'The earlier stops were deleted.',
      itemRemoved: 'The item was removed.',
      lastStop:
        'A run needs at least one stop after its title. Add another stop first, or remove the item.',
      tooManyStops: 'This run cannot have more stops. Delete one first.',
      textFull: 'This field is full. Shorten the text, or continue it at another stop.',
      notSimulated:
        'A class cannot contain a recording or real servers. Add a simulated run instead.',
      editUndecided:
        'Before you add this lesson, say whether your changes are a correction or a new lesson. Choose Lessons, then “Write or edit a lesson”.',
      runTooLong:
        'This run is too long for a class. Save it as a file from Share, or make a shorter run.',
    },
    what: 'Lesson or scenario',
    lessons: 'Lessons',
    add: 'Add',
    earlier: (title: string) => `Move “${title}” up`,
    later: (title: string) => `Move “${title}” down`,
    remove: (title: string) => `Remove “${title}”`,
    copy: 'Copy link',
    copied: 'Copied',
    start: 'Present from here',
    startAtBeginning: 'Present from the start',
  },
  classes: {
    title: 'My classes',
    name: 'Name of this class',
    defaultName: (number: number) => `Class ${number}`,
    itemCount: (count: number) => `${count} ${count === 1 ? 'item' : 'items'}`,
    onlyHere:
      'Your classes are only in this browser until you save each as a file. Safari may delete them if you do not use this page for seven days.',
    notSaved: (name: string) =>
      `This browser could not store “${name}”. Save it as a file before you close this tab.`,
    create: 'New',
    rename: 'Rename',
    duplicate: 'Duplicate',
    delete: 'Delete',
    openFile: 'Open a class file',
    pasteLink: 'Or paste the link to a class',
    openLink: 'Open',
    notALink: 'No class was found at this link. Open the class, and copy its link from Share.',
    deleted: 'Recently deleted',
    restore: 'Restore',
    added: (time: Date) =>
      `added ${time.toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' })}`,
    changed: (time: Date) =>
      `changed ${time.toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' })}`,
    viewing: (name: string) =>
      `You were viewing ${name === '' ? 'a class' : `“${name}”`}. Viewing a class does not store it.`,
    edit: 'Edit this class',
  },
  logs: {
    title: 'Logs',
    headline: 'What do these logs tell us?',
    answersNote:
      'Hidden answers are not printed. In class, each answer appears only when you go to its page.',
  },
  ownItem: {
    link: 'Or paste a link to your own run, logs, lesson or class',
    title: 'Title',
    hideAnswers: 'Hide the answers in print',
    add: 'Insert link',
    notALink:
      'This is not a link to your own run, logs, lesson or class. Open your example, and copy its link from Share. To add logs, paste them into “Ask about any logs” first. Built-in lessons and scenarios are in the list above.',
    remote:
      'This link loads a file from a server, so it would not work offline. For a lesson, drop its file on the page, and copy a new link from Share.',
  },
  presenterWindow: {
    title: 'Lecturer’s window · Raftarium',
    now: 'Now',
    next: 'Next',
    notes: 'Notes',
    question: 'Question',
    answer: 'Answer',
    whatItShows: 'What it shows',
    skip: 'Skip to the next stop',
    alone:
      'The projector window is loading or was closed. These controls will work again once it is open.',
    order: 'This class',
  },
  end: 'End of class',
  black: 'Black screen. Press any key to return.',
};

export type PresenterWords = typeof enPresenter;
