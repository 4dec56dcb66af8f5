import type { ShareWords } from '../en/share.js';

export const zhShare: ShareWords = {
  tabs: { link: '链接', picture: '图片', clip: '动画', pdf: 'PDF', embed: '嵌入', file: '文件' },
  link: '这次运行的链接',
  copy: '复制链接',
  addToClass: '加入备课',
  localLink: {
    warning: '这个链接只能在这台电脑上打开。',
    advice:
      '如需分享，请先把 Raftarium 发布到网站，再在那里生成链接。步骤见 docs/lessons.md 的“Publish the page”一节。',
  },
  byHand: '页面无法使用剪贴板。文字已选中，请手动复制。',
  copied: '已复制。打开链接就会看到这次运行的这一刻。',
  note: '链接包含整次运行，打开时停在当前这一刻。',
  noLink: '这次运行太长，放不进链接。请保存为文件。',
  frame: '嵌入代码',
  copyFrame: '复制代码',
  copiedFrame: '已复制。请粘贴到网页的 HTML 中。',
  frameNote: '可嵌入课程网页或幻灯片，打开时停在当前这一刻。',
  newTab: '要打开完整页面，请复制这个链接，粘贴到新标签页中。',
  lesson: {
    note: '打开链接后从第 1 步学起；如果浏览器存有进度，就接着上次继续。链接不包含你的答案。',
    copied: '已复制。链接会打开这节课，但不包含你的答案。',
    frameNote: '可嵌入课程网页或幻灯片，打开时显示这节课。',
  },
  recording: {
    note: '链接会从头打开这份记录，不包含你的操作。',
    copied: '已复制。链接会从头打开这份记录。',
    frameNote: '可把这份记录嵌入课程网页或幻灯片。',
  },
  logs: {
    link: '这些日志的链接',
    note: '链接会打开这些日志，已隐藏的答案仍然隐藏。',
    copied: '已复制。链接会打开这些日志，已隐藏的答案仍然隐藏。',
    frameNote: '可把这些日志嵌入课程网页或幻灯片。',
  },
  question: {
    link: '这个问题的链接',
    note: '链接会打开这个问题和它的回答。',
    copied: '已复制。链接会打开这个问题和它的回答。',
  },
  comparison: {
    link: '这个对比的链接',
    note: '链接会从头打开这个对比。',
    copied: '已复制。链接会从头打开这个对比。',
  },
  forSlide: '使用适合幻灯片的大字号',
  yourNote: '给这一刻加一句说明',
  sendersNote: '分享者的留言：',
  read: '关闭',
  send: '发送',
  ofFile: '这次运行是从你自己的文件打开的，不会上传。要分享，请直接把文件发给对方。',
  bundled: '这份记录是页面自带的，无需保存为文件。请分享它的链接。',
  fileNote: '文件包含整次运行。以后可以在“场景”中打开，或直接拖到页面上。',
  save: '保存为文件',
  openNote:
    '可以打开你的 Raft 程序生成的记录，或之前保存的运行记录。也可以把文件拖到页面上，或直接粘贴内容。',
  ownRaft: {
    check: '通过 HTTP，对照图 2 检查一台服务器：',
    watch: '在本页实时观察你的三台服务器：',
    record: '记录你自己的测试的一次运行，再把文件或文件夹拖到这里，找出错误的步骤。',
  },
  recorders: '记录器：',
  guide: '指南（英文）',
  recordingFormat: '记录格式（英文）',
};
