console.log(`The fee is ${6 * 7} cents.`);
