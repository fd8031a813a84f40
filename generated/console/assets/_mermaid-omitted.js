// Generated from clients/console/index.html by `npm run generate`. Do not edit.
throw Error(`The console does not draw this kind of diagram.`);
